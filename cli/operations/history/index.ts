// The revisions that `apply` has installed. Each is a ConfigMap, without the release label: it is
// none of the release's objects, and outlives an uninstall like the data.

import { stringify } from 'yaml';
import { CommandError } from '../../errors';
import { type Kubectl, type KubeObject, objectReference, unless } from '../../kube';
import { HISTORY_LABEL } from '../../release';

const KEPT_REVISIONS = 10;

/** A state to apply. */
export interface Desired {
  readonly manifests: readonly KubeObject[];
  /** The release file that they were rendered from, if there was one. */
  readonly file?: string;
  /** The revision that they come from, in a rollback. */
  readonly rollbackTo?: number;
}

export interface Revision extends Desired {
  readonly release: string;
  readonly number: number;
  /** In ISO 8601. */
  readonly time: string;
  /** Whether its apply ran to the end. */
  readonly isFinished: boolean;
  /** What it changed, in a line. */
  readonly summary: string;
  /** Its ConfigMap, as kubectl takes it. */
  readonly object: string;
}

/** Oldest first. Without a name, those of all releases in the namespace. */
export async function listRevisions(kubectl: Kubectl, release?: string): Promise<Revision[]> {
  const selector = `--selector=${HISTORY_LABEL}${release === undefined ? '' : `=${release}`}`;
  return (await kubectl.list('configmaps', selector))
    .map((configMap) => {
      const { metadata, data = {} } = configMap;
      return {
        release: String(metadata.labels?.[HISTORY_LABEL]),
        number: Number(data.number),
        time: metadata.creationTimestamp,
        isFinished: data.finished === 'true',
        summary: data.summary,
        rollbackTo: Number(data.rollbackTo) || undefined,
        file: data['release.yaml'],
        manifests: JSON.parse(data['manifests.json']),
        object: objectReference(configMap),
      };
    })
    .sort((one, other) => one.number - other.number);
}

/**
 * The revisions of a release, even of one that is uninstalled.
 *
 * @param release undefined for the only one in the namespace
 * @throws CommandError if there is none
 */
export async function findHistory(kubectl: Kubectl, release?: string): Promise<Revision[]> {
  const revisions = await listRevisions(kubectl, release);
  const names = [...new Set(revisions.map((each) => each.release))];
  if (names.length === 1) return revisions;
  const { namespace } = await kubectl.target();
  throw new CommandError(
    names.length > 1
      ? `the namespace ${namespace} has several releases; specify one of ${names.join(', ')}`
      : `no release${release ? ` ${release}` : ''} in the namespace ${namespace} has a history; ` +
          'only apply records one',
  );
}

/** @throws CommandError if there is no such revision */
export function findRevision(revisions: readonly Revision[], number: number): Revision {
  const found = revisions.find((each) => each.number === number);
  if (found) return found;
  const known = revisions.map((each) => each.number).join(', ');
  throw new CommandError(`there is no revision ${number}; the history has ${known}`);
}

/** What `apply` takes to install a revision again. */
export const formatRevision = ({ file, manifests }: Revision) =>
  file ?? manifests.map((each) => stringify(each, { lineWidth: 0 })).join('---\n');

/** A user can give a Secret the release label, and so make it one of the manifests. */
const serialize = ({ manifests }: Desired) =>
  JSON.stringify(manifests.filter(({ kind }) => kind !== 'Secret'));

export const isSameState = (one: Desired, other: Desired) => serialize(one) === serialize(other);

/** Adds a revision, unless the newest one has the same manifests. */
export async function recordRevision(
  kubectl: Kubectl,
  release: string,
  desired: Desired,
  summary: string,
): Promise<void> {
  const newest = (await listRevisions(kubectl, release)).at(-1);
  if (newest && isSameState(newest, desired)) return;
  const number = (newest?.number ?? 0) + 1;
  const metadata = { name: `${release}-revision-${number}`, labels: { [HISTORY_LABEL]: release } };
  const data = {
    number: String(number),
    summary,
    rollbackTo: desired.rollbackTo?.toString(),
    'release.yaml': desired.file,
    'manifests.json': serialize(desired),
  };
  const input = JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata, data });
  await kubectl.run(['create', '--filename=-'], { input });
}

/**
 * Marks the newest revision as finished, if it has these manifests. Only then do old ones go, so
 * that failed attempts never push out the last revision that worked.
 */
export async function finishRevision(kubectl: Kubectl, release: string, desired: Desired) {
  const revisions = await listRevisions(kubectl, release);
  const newest = revisions.at(-1);
  if (newest === undefined || newest.isFinished || !isSameState(newest, desired)) return;
  await kubectl.run(['patch', ...newest.object.split('/'), '--patch={"data":{"finished":"true"}}']);
  const expired = revisions.slice(0, -KEPT_REVISIONS).map(({ object }) => object);
  await kubectl.delete(expired).catch(unless('forbidden'));
}
