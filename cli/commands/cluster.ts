import { RELEASE_LABEL } from '../../lib/internal';
import {
  type Cluster,
  type Facts,
  type Manifest,
  pairsOf,
  podNames,
  releaseOf,
  withImmutableFields,
  without,
} from '../diff';
import { kubectl } from '../kubectl';

/** The kinds that a release can have. The last three need Prometheus or cert-manager. */
const KINDS = [
  'configmaps',
  'services',
  'serviceaccounts',
  'statefulsets.apps',
  'deployments.apps',
  'jobs.batch',
  'cronjobs.batch',
  'networkpolicies.networking.k8s.io',
  'poddisruptionbudgets.policy',
  'servicemonitors.monitoring.coreos.com',
  'prometheusrules.monitoring.coreos.com',
  'certificates.cert-manager.io',
];

/**
 * The installed releases before and after an apply. The new objects come from a server-side dry
 * run, so both lists have the same defaults.
 *
 * @throws if kubectl fails
 */
export function onCluster(next: readonly Manifest[]): [before: Manifest[], after: Manifest[]] {
  const before = installed(next);
  const pairs = pairsOf(before, next);
  // With a change that the API server refuses, kubectl would show no object at all.
  const accepted = next.map((each) => {
    const pair = pairs.find(({ after }) => after === each);
    return pair === undefined ? each : withImmutableFields(each, pair.before);
  });
  const list = JSON.stringify({ apiVersion: 'v1', kind: 'List', items: accepted });
  const applied = objects(
    kubectl(['apply', '--dry-run=server', '--output=json', '--filename=-'], { input: list }),
  );
  return [
    before,
    pairsOf(next, applied).map((pair) => withImmutableFields(pair.after, pair.before)),
  ];
}

/** The objects of these releases on the cluster, and those of other owners with the same names. */
function installed(manifests: readonly Manifest[]): Manifest[] {
  const known = kubectl(['api-resources', '--verbs=list', '--namespaced', '--output=name']).split(
    '\n',
  );
  const kinds = KINDS.filter((kind) => known.includes(kind)).join(',');
  const names = new Set(manifests.map(releaseOf));
  const selector = `${RELEASE_LABEL} in (${[...names].join(',')})`;
  const namespaces = new Set(manifests.map(({ metadata }) => metadata.namespace));
  const ofReleases = [...namespaces].flatMap((each) => {
    const namespace = each === undefined ? [] : [`--namespace=${each}`];
    return objects(
      kubectl(['get', kinds, `--selector=${selector}`, '--output=json', ...namespace]),
    );
  });
  // Objects of others with the same names, which kubectl finds by the manifests.
  const list = JSON.stringify({
    apiVersion: 'v1',
    kind: 'List',
    items: without(manifests, ofReleases),
  });
  const others = objects(
    kubectl(['get', '--ignore-not-found', '--output=json', '--filename=-'], { input: list }),
  );
  return [...ofReleases, ...others];
}

function objects(json: string): Manifest[] {
  if (json.trim() === '') return [];
  const answer = JSON.parse(json);
  return answer.items ?? [answer];
}

/** Asks the cluster what manifests do not show. Without the permission, the answer is unknown. */
export function liveCluster(): Cluster {
  const answers = new Map<string, string | undefined>();
  const ask = ({ namespace }: Facts, verb: string, ...rest: string[]) => {
    const args = [verb, ...(namespace === undefined ? [] : [`--namespace=${namespace}`]), ...rest];
    const question = args.join(' ');
    if (!answers.has(question)) answers.set(question, attempt(args));
    return answers.get(question);
  };
  return {
    usedMemory(release) {
      const command = ['--container=redis', '--', 'sh', '/etc/redis/cli.sh', 'INFO'];
      const sizes = podNames(release.name, 0, release.members).flatMap(
        (pod) => usedMemoryIn(ask(release, 'exec', pod, ...command) ?? '') ?? [],
      );
      return sizes.length === 0 ? undefined : Math.max(...sizes);
    },
    hasSecret(release, { secret, key }) {
      // The template prints the names of the keys, and no value.
      const template = '--output=go-template={{range $key, $_ := .data}}{{$key}} {{end}}';
      const keys = ask(release, 'get', 'secret', secret, template)?.split(' ');
      return keys && (key === undefined || keys.includes(key));
    },
  };
}

/** The bytes that count towards `maxmemory`, unless the member has only part of the data yet. */
export function usedMemoryIn(info: string): number | undefined {
  const field = (name: string) => Number(new RegExp(`^${name}:(\\d+)`, 'm').exec(info)?.[1]);
  const isComplete = field('loading') === 0 && /role:master|link_status:up/.test(info);
  return isComplete ? field('used_memory') - field('mem_not_counted_for_evict') : undefined;
}

function attempt(args: readonly string[]): string | undefined {
  try {
    return kubectl(args, { seconds: 10 });
  } catch {
    return undefined;
  }
}
