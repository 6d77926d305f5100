// The revisions that `apply` has installed. Each is stored in a ConfigMap. These ConfigMaps lack
// the release label, so that an uninstall keeps them together with the data.

import { stringify } from 'yaml';
import { CommandError } from '../../errors';
import {
  ignoreFailure,
  type Kubectl,
  type KubeObject,
  objectReference,
  type Resources,
} from '../../kube';
import { HISTORY_LABEL } from '../../release';

const KEPT_REVISIONS = 10;

/** The desired state of a release: what `apply` is asked to install. */
export interface Desired {
  readonly manifests: readonly KubeObject[];
  /** The text of the release file that the manifests were rendered from, if there was one. */
  readonly file?: string;
  /** In a rollback, the number of the revision that the manifests come from. */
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
  /** Its ConfigMap as a kubectl argument, in the form `kind/name`. */
  readonly object: string;
}

/** Lists the revisions of a release, or by default of all in the namespace. Oldest first. */
export async function listRevisions(kubectl: Kubectl, release?: string): Promise<Revision[]> {
  const label = release === undefined ? HISTORY_LABEL : `${HISTORY_LABEL}=${release}`;
  const configMaps = await kubectl.list('configmaps', `--selector=${label}`);
  return configMaps.map(parseRevision).sort((a, b) => a.number - b.number);
}

function parseRevision(configMap: Resources['configmaps']): Revision {
  const { metadata, data = {} } = configMap;
  return {
    release: String(metadata.labels?.[HISTORY_LABEL]),
    number: Number(data.number),
    time: metadata.creationTimestamp,
    isFinished: data.finished === 'true',
    summary: data.summary,
    rollbackTo: Number(data.rollbackTo) || undefined, // NaN unless it was a rollback
    file: data['release.yaml'],
    manifests: JSON.parse(data['manifests.json']),
    object: objectReference(configMap),
  };
}

/**
 * The revisions of a release, even of one that is uninstalled.
 *
 * @param release its name; may be omitted if only one release in the namespace has revisions
 * @throws CommandError if there are no revisions, or if they belong to several releases
 */
export async function findHistory(kubectl: Kubectl, release?: string): Promise<Revision[]> {
  const revisions = await listRevisions(kubectl, release);
  const names = [...new Set(revisions.map((revision) => revision.release))];
  if (names.length === 1) return revisions;
  const { namespace } = await kubectl.target();
  if (names.length > 1)
    throw new CommandError(
      `the namespace ${namespace} has several releases; specify one of ${names.join(', ')}`,
    );
  const subject = release ? `no release ${release}` : 'no release';
  throw new CommandError(
    `${subject} in the namespace ${namespace} has a history; only apply records one`,
  );
}

/** @throws CommandError if there is no such revision */
export function findRevision(revisions: readonly Revision[], number: number): Revision {
  const found = revisions.find((revision) => revision.number === number);
  if (found) return found;
  const known = revisions.map((revision) => revision.number).join(', ');
  throw new CommandError(`there is no revision ${number}; the history has ${known}`);
}

/** The revision as input for `apply`: its release file, or its manifests if it has no file. */
export function formatRevision({ file, manifests }: Revision): string {
  if (file !== undefined) return file;
  return manifests.map((manifest) => stringify(manifest, { lineWidth: 0 })).join('---\n');
}

/**
 * The manifests as JSON, without Secrets, which must not end up in a ConfigMap. The manifests have
 * a Secret if the user has given it the release label.
 */
const serialize = ({ manifests }: Desired) =>
  JSON.stringify(manifests.filter(({ kind }) => kind !== 'Secret'));

export const isSameState = (a: Desired, b: Desired) => serialize(a) === serialize(b);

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
 * Marks the newest revision as finished, if it has the desired manifests. Old revisions are deleted
 * only here, so that failed attempts never push out the last revision that worked.
 */
export async function finishRevision(kubectl: Kubectl, release: string, desired: Desired) {
  const revisions = await listRevisions(kubectl, release);
  const newest = revisions.at(-1);
  if (newest === undefined || newest.isFinished || !isSameState(newest, desired)) return;
  await kubectl.run(['patch', ...newest.object.split('/'), '--patch={"data":{"finished":"true"}}']);
  const expired = revisions.slice(0, -KEPT_REVISIONS).map(({ object }) => object);
  await kubectl.delete(expired).catch(ignoreFailure('forbidden'));
}
