import {
  type JobManifests,
  type JobSettings,
  jobManifests,
  RETRY_UNLESS_FATAL,
} from '../../backup';
import { isIP, type k8s, refuse, resolveSecretKey } from '../../core';
import { groupDestination } from '../../network';
import type { SourceSettings } from '../external-source';
import type { SentinelRelease } from '../release';
import type { CopyProps } from './job-props';

/** The source's password and CA certificate. */
const MOUNT: k8s.VolumeMount = { name: 'source', mountPath: '/run/secrets/source', readOnly: true };

/**
 * The Job that copies the keys of another server into a release.
 *
 * @throws if a prop is invalid
 */
export function resolveCopy(
  release: SentinelRelease,
  shared: JobSettings,
  props: CopyProps,
): JobManifests {
  const source = props.from._settings;
  const caSecret = props.caSecret && resolveSecretKey(props.caSecret);
  if (caSecret !== undefined && !source.tls)
    refuse({
      prop: 'copy.caSecret',
      reason: 'without TLS, the source presents no certificate',
      got: 'from.tls: false',
      allowed: 'a certificate only if the source uses TLS',
      fix: 'set tls: true on the source, or leave caSecret out',
    });
  const secrets = [
    ...(source.passwordSecret ? [{ ...source.passwordSecret, path: 'password' }] : []),
    ...(caSecret ? [{ ...caSecret, path: 'ca.crt' }] : []),
  ];
  const sources = secrets.map(({ name, key, path }) => ({
    secret: { name, items: [{ key, path }] },
  }));
  return jobManifests(release, shared, {
    component: 'copy',
    props,
    folder: 'sentinel/jobs',
    files: ['copy.sh', 'copy.lua', 'lasting-keys.awk', 'different-counts.awk'],
    // After an error or a node failure, the next pod resumes.
    spec: RETRY_UNLESS_FATAL,
    env: [
      { name: 'SOURCE_HOSTS', value: source.hosts.join(' ') },
      { name: 'SOURCE_PORT', value: String(source.port) },
      { name: 'SOURCE_MASTER_NAME', value: source.masterName ?? '' },
      { name: 'SOURCE_OPTIONS', value: options(source, caSecret !== undefined).join(' ') },
    ],
    // The Job holds several copies of an entire key in memory.
    resources: { cpuRequest: '100m', memoryRequest: '64Mi', memoryLimit: '512Mi' },
    volumes:
      secrets.length > 0 ? [{ name: MOUNT.name, projected: { defaultMode: 0o440, sources } }] : [],
    mounts: secrets.length > 0 ? [MOUNT] : [],
    traffic: { destinations: [groupDestination(release.group)], anywhere: true },
  });
}

export function warnOfUnverifiedSource(props?: CopyProps): string[] {
  if (!props?.from._settings.tls || props.caSecret) return [];
  return [
    "copy: the Job cannot verify the source's hostname, so any server with a publicly trusted " +
      'certificate can impersonate the source and collect its password; set copy.caSecret to ' +
      'a private CA, or copy over a trusted network with a temporary password',
  ];
}

/** The redis-cli options for the source. */
function options(
  { username, tls, hosts, masterName }: SourceSettings,
  hasAuthority: boolean,
): string[] {
  const user = username === undefined ? [] : ['--user', username];
  if (!tls) return user;
  // Some managed services route connections by SNI.
  const named = masterName === undefined && isIP(hosts[0]) === 0 ? ['--sni', hosts[0]] : [];
  return [
    ...user,
    '--tls',
    ...named,
    ...(hasAuthority ? ['--cacert', `${MOUNT.mountPath}/ca.crt`] : []),
  ];
}
