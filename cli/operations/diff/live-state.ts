import { RELEASE_LABEL } from '../../../lib/internal';
import { CommandError } from '../../errors';
import { type Kubectl, unless } from '../../kube/kubectl';
import { write } from '../../kube/write';
import { kindsOn } from '../../release/discovery';
import {
  bytes,
  type Changes,
  type Cluster,
  changesOf,
  type Facts,
  isOfRelease,
  type Manifest,
  pairsOf,
  podNames,
  releaseOf,
  withImmutableFields,
  without,
} from '.';

/**
 * The installed releases before and after an apply. The new objects come from a server-side dry
 * run, so both lists have the same defaults.
 *
 * @throws if kubectl fails, or an object would replace one of another release
 */
export async function onCluster(
  kubectl: Kubectl,
  next: readonly Manifest[],
): Promise<[before: Manifest[], after: Manifest[]]> {
  // The manifests set their own namespaces, which may differ.
  const anywhere = kubectl.in(undefined);
  const before = await installed(anywhere, next);
  const pairs = pairsOf(before, next);
  // Synth finds such a conflict only among the releases that it renders together.
  for (const { before: old, after } of pairs) {
    if (old.kind === 'StatefulSet') checkCreator(old);
    const owner = releaseOf(old);
    if (owner !== undefined && owner !== releaseOf(after))
      throw new CommandError(
        `the ${old.kind} ${old.metadata.name} belongs to the release ${owner}, and ${releaseOf(after)} would replace it; choose another name`,
        2,
      );
  }
  // If the API server rejects one change, kubectl prints no objects at all.
  const accepted = next.map((each) => {
    const pair = pairs.find(({ after }) => after === each);
    return pair === undefined ? each : withImmutableFields(each, pair.before);
  });
  // Another volume size needs a new StatefulSet. If that lacks a field that an apply would keep,
  // such as the annotation from `kubectl rollout restart`, it replaces the pods.
  const replaced = pairs
    .filter((pair) => Math.abs(claimSizeOf(pair.after) - claimSizeOf(pair.before)) > 0)
    .map((pair) => pair.before);
  const applied = await write(anywhere, before, accepted, { isDryRun: true, replaced });
  return [
    before,
    pairsOf(next, applied).map((pair) => withImmutableFields(pair.after, pair.before)),
  ];
}

const claimSizeOf = ({ spec }: Manifest) =>
  bytes(spec?.volumeClaimTemplates?.[0]?.spec?.resources?.requests?.storage);

/** A release cannot take over a chart's StatefulSet, not even in a migration. */
export function checkCreator(set: Manifest): void {
  if (!isOfRelease(set))
    throw new CommandError(
      `another tool created the StatefulSet ${set.metadata.name}; choose another name (import does so with --names new), and see docs/how-to/move-a-running-redis.md`,
      2,
    );
}

const MANAGERS = '--show-managed-fields';

/** These releases' live objects, plus other owners' objects with the same names. */
export async function installed(
  kubectl: Kubectl,
  manifests: readonly Manifest[],
): Promise<Manifest[]> {
  const kinds = await kindsOn(kubectl);
  // Outside a release's namespace, its label may belong to another release of the same name.
  const lists = manifests
    .filter(({ kind }) => kind === 'StatefulSet')
    .map(({ metadata: { name, namespace } }) =>
      kubectl.in(namespace).list(kinds, `--selector=${RELEASE_LABEL}=${name}`, MANAGERS),
    );
  const ofReleases = (await Promise.all(lists)).flat();
  // Objects in other namespaces, and those of other owners, which kubectl finds by name.
  const items = without(manifests, ofReleases);
  const input = JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
  const others = await kubectl.json<Manifest & { items?: Manifest[] }>(
    ['get', '--ignore-not-found', '--filename=-', MANAGERS],
    {
      input,
    },
  );
  return [...ofReleases, ...(others?.items ?? (others ? [others] : []))];
}

/**
 * Compares the manifests, querying the cluster for what they don't show. An answer stays unknown
 * without permission. The comparison is synchronous, so it is rerun until it raises no new queries.
 */
export async function liveChanges(
  kubectl: Kubectl,
  before: readonly Manifest[],
  after: readonly Manifest[],
): Promise<Changes> {
  const answers = new Map<string, string | undefined>();
  for (;;) {
    const pending: Promise<unknown>[] = [];
    const cluster = clusterOf(({ namespace }, ...args) => {
      const question = [namespace, ...args].join(' ');
      if (!answers.has(question)) {
        answers.set(question, undefined);
        const answer = kubectl.in(namespace).run(args, { seconds: 10 }).catch(unless());
        pending.push(answer.then((text) => answers.set(question, text)));
      }
      return answers.get(question);
    });
    const changes = changesOf(before, after, cluster);
    if (pending.length === 0) return changes;
    await Promise.all(pending);
  }
}

function clusterOf(ask: (release: Facts, ...args: string[]) => string | undefined): Cluster {
  const command = ['--container=redis', '--', 'sh', '/etc/redis/cli.sh', 'INFO'];
  return {
    usedMemory(release) {
      const sizes = podNames(release.name, 0, release.members).flatMap(
        (pod) => usedMemoryIn(ask(release, 'exec', pod, ...command) ?? '') ?? [],
      );
      return sizes.length === 0 ? undefined : Math.max(...sizes);
    },
    hasSecret(release, { secret, key }) {
      // The template prints key names only, never values.
      const template = '--output=go-template={{range $key, $_ := .data}}{{$key}} {{end}}';
      const keys = ask(release, 'get', 'secret', secret, template)?.split(' ');
      return keys && (key === undefined || keys.includes(key));
    },
  };
}

/** The bytes that count toward `maxmemory`; undefined while the member's data is incomplete. */
export function usedMemoryIn(info: string): number | undefined {
  const field = (name: string) => Number(new RegExp(`^${name}:(\\d+)`, 'm').exec(info)?.[1]);
  const isComplete = field('loading') === 0 && /role:master|link_status:up/.test(info);
  return isComplete ? field('used_memory') - field('mem_not_counted_for_evict') : undefined;
}
