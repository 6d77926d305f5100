// What `status` says of the key of the cluster bus. It compares certificates, which are no secret.

import {
  BUS_KEY_FILE,
  BUS_KEY_PATH,
  busSecretName,
  COMPONENT_LABEL,
  MEMBER_COMPONENT,
  RELEASE_LABEL,
} from '../../../lib/internal';
import { kubectlLine } from '../../command-lines';
import { LOADED_BUS_KEY, type MemberProbe, type Problem, parseCertificates } from '../../release';
import type { BusKey, ClusterObserved } from './observed';

const PAGE = 'operate-shards/replace-the-key-of-the-bus';

/** A key that the library or its documented command has made outlasts this by far. */
const NOTICE_MILLISECONDS = 365 * 24 * 3600 * 1000;

const printCertificate = (file: string) =>
  `sed -n '/BEGIN CERTIFICATE/,/END CERTIFICATE/p' ${file} 2> /dev/null`;

/** The sections of a member's probe that `readBusKey` needs. */
export const BUS_SECTIONS = {
  loadedBusKey: printCertificate(LOADED_BUS_KEY),
  mountedBusKey: printCertificate(`${BUS_KEY_PATH}/${BUS_KEY_FILE}`),
};

/** Undefined if the member has none. */
export function readBusKey(probe: MemberProbe | undefined): BusKey | undefined {
  const [loaded] = parseCertificates(probe?.section('loadedBusKey') ?? '');
  const [mounted] = parseCertificates(probe?.section('mountedBusKey') ?? '');
  if (loaded === undefined) return undefined;
  return {
    fingerprint: loaded.fingerprint256,
    ends: loaded.validToDate.toISOString(),
    isReplaced: mounted !== undefined && mounted.fingerprint256 !== loaded.fingerprint256,
  };
}

export function findBusProblems(status: ClusterObserved): Problem[] {
  const { name, namespace, members } = status;
  const key = `the key of the cluster bus in the Secret ${busSecretName(name)}`;
  const [current] = members.flatMap(({ busKey }) => (busKey?.isReplaced === false ? busKey : []));
  const outdated = members.filter(({ busKey, role }) => {
    if (busKey === undefined) return current !== undefined && role !== undefined;
    return busKey.isReplaced || busKey.fingerprint !== current?.fingerprint;
  });
  if (outdated.length > 0) {
    const selector = `--selector=${RELEASE_LABEL}=${name},${COMPONENT_LABEL}=${MEMBER_COMPONENT}`;
    return [
      {
        what:
          `${key} is not that of ${outdated.map((member) => member.name).join(', ')}, so a new ` +
          'pod cannot join. Restart all members at once, which loses nothing',
        page: PAGE,
        risk: 'password',
        next: kubectlLine(namespace, 'delete', 'pods', selector),
      },
    ];
  }
  if (current === undefined || Date.parse(current.ends) > Date.now() + NOTICE_MILLISECONDS)
    return [];
  return [{ what: `${key} is valid only until ${current.ends}. Replace it`, page: PAGE }];
}
