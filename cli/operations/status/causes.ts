import { Engine } from '../../../lib';
import { engineWarning, findRefusal } from '../../../lib/internal';
import { printable } from '../../import';
import { type Json, type Kubectl, KubectlError, unless } from '../../kube/kubectl';
import { inYaml } from '../../release/file';
import { secretsOf } from '../../secrets';
import { bytes } from '../diff';
import { conditionOf } from './objects';
import type { MemberState, ReleaseState } from './state';

// The root causes behind a release's symptoms.

/** A pod that is unready for this long counts as stuck, unless it is loading data. */
const PATIENCE_MS = 120_000;
const LAST_WORDS = 3;

/** The Secrets and keys that a new pod would wait for. Empty without permission to read them. */
export async function missingSecrets(
  kubectl: Kubectl,
  set: Json,
): Promise<ReleaseState['missingSecrets']> {
  const required = secretsOf(set.spec.template?.spec).filter(({ optional }) => !optional);
  // The template prints key names only, never values.
  const template = '--output=go-template=keys:{{range $key, $_ := .data}} {{$key}}{{end}}';
  const missing = [...new Set(required.map(({ name }) => name))].map(async (secret) => {
    try {
      const [found, ...present] = (await kubectl.run(['get', 'secret', secret, template])).split(
        ' ',
      );
      const needed = required.flatMap(({ name, keys }) => (name === secret ? keys : []));
      const keys = [...new Set(needed)].filter((key) => !present.includes(key));
      return found === 'keys:' && keys.length > 0 ? [{ secret, keys }] : [];
    } catch (error) {
      if (!(error instanceof KubectlError)) throw error;
      return error.failure === 'not found' ? [{ secret }] : [];
    }
  });
  return (await Promise.all(missing)).flat();
}

/** Why an unready pod does not start: its latest warning event, or the end of its log. */
export async function lastWords(kubectl: Kubectl, pod: Json): Promise<string[] | undefined> {
  if (pod === undefined || pod.metadata.deletionTimestamp || isReady(pod)) return undefined;
  const { name, uid } = pod.metadata;
  const failing = statusesOf(pod).filter(({ ready }) => !ready);
  const container =
    failing.find(({ restartCount }) => restartCount > 0) ??
    failing.find(({ state }) => state.running);
  if (container === undefined) {
    const filter = `--field-selector=involvedObject.uid=${uid},type=Warning`;
    const events = (await kubectl.list('events', filter).catch(unless())) ?? [];
    const last = events.filter(({ reason }) => reason !== 'FailedScheduling').at(-1);
    return last && [printable(last.message ?? last.reason)];
  }
  const { terminated } = container.state.terminated ? container.state : (container.lastState ?? {});
  if (terminated?.reason === 'OOMKilled') return [`${container.name} exceeded its memory limit`];
  // Between crashes, the current log has not reached the error yet.
  const previous = container.state.running && terminated?.exitCode > 0 ? ['--previous'] : [];
  const log = await kubectl.logs(name, container.name, '--tail=20', ...previous).catch(unless());
  // Of the reasons that init.sh gives for waiting, only the last one still holds.
  const lines = (log ?? '')
    .split('\n')
    .filter((line) => line.trim() !== '')
    .filter((line, at, all) => at === all.length - 1 || !line.includes('init.sh: waiting: '));
  return lines.length === 0 ? undefined : lines.slice(-LAST_WORDS).map(withoutTime).map(printable);
}

const withoutTime = (line: string) =>
  line.trim().replace(/^(\S+Z |\d+:[A-Z] \d+ \w+ \d+ [\d:.]+ [-.*#] )/, '');

const isReady = (pod: Json) => conditionOf(pod, 'Ready')?.status === 'True';

const statusesOf = ({ status }: Json): Json[] => [
  ...(status.initContainerStatuses ?? []),
  ...(status.containerStatuses ?? []),
];

/** Whether a pod is not going to become ready by itself. */
export function isStuck(pod: Json, isLoading: boolean): boolean {
  if (pod === undefined || pod.metadata.deletionTimestamp || isReady(pod)) return false;
  const since = conditionOf(pod, 'Ready')?.lastTransitionTime ?? pod.metadata.creationTimestamp;
  return (
    conditionOf(pod, 'PodScheduled')?.reason === 'Unschedulable' ||
    statusesOf(pod).some(
      ({ ready, state, restartCount }) =>
        !ready && (restartCount > 1 || /BackOff|Err|Invalid/.test(state.waiting?.reason ?? '')),
    ) ||
    (!isLoading && Date.now() - Date.parse(since) > PATIENCE_MS)
  );
}

/** The unfinished rolling update, if any. */
export function updateOf(
  { metadata, status = {} }: Json,
  pods: readonly Json[],
  members: readonly MemberState[],
): ReleaseState['update'] {
  const isSeen = !(status.observedGeneration < metadata.generation);
  const revisions = pods.map((pod) => pod?.metadata.labels?.['controller-revision-hash']);
  // After a rollback, the StatefulSet's two revisions match, but one pod has another.
  const all = [status.currentRevision, ...revisions].filter((each) => each !== undefined);
  if (isSeen && all.every((each) => each === status.updateRevision)) return undefined;
  if (status.updateRevision === undefined) return undefined;
  const done = members.filter(
    ({ ready, pod }, at) =>
      isSeen && ready && pod === 'Running' && revisions[at] === status.updateRevision,
  );
  const stuckAt = members.filter(({ stuck }) => stuck).at(-1)?.name;
  return { updated: done.length, total: members.length, stuckAt };
}

/** The member PVCs that are smaller than the StatefulSet's template. */
export function smallClaims(
  set: Json,
  pods: readonly string[],
  claims: readonly Json[],
): ReleaseState['smallClaims'] {
  return (set.spec.volumeClaimTemplates ?? []).flatMap(({ metadata, spec }: Json) =>
    pods.flatMap((pod) => {
      const name = `${metadata.name}-${pod}`;
      const capacity = claims.find((claim) => claim.metadata.name === name)?.status?.capacity
        ?.storage;
      const wanted = spec.resources.requests.storage;
      return capacity !== undefined && bytes(capacity) < bytes(wanted)
        ? [{ name, capacity, wanted }]
        : [];
    }),
  );
}

/** The synth warnings for the versions actually running, such as `redis 8.2.3`. */
export function engineWarnings(engines: readonly string[]): string[] {
  return engines.flatMap((engine) => {
    const [family, version] = engine.split(' ') as ['redis' | 'valkey', string];
    try {
      const warning = engineWarning(Engine[family](version));
      return warning === undefined ? [] : [inYaml(warning)];
    } catch (error) {
      if (!findRefusal(error)) throw error;
      return [`${engine} is not a version that this library supports`];
    }
  });
}
