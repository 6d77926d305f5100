import { RELEASE_LABEL } from '../../lib/internal';
import { type Manifest, pairsOf, withImmutableFields, without } from '../diff';
import { kubectl } from '../kubectl';

/** The kinds of the objects of a release. A cluster without Prometheus or cert-manager lacks the last two. */
const KINDS = [
  'configmaps',
  'services',
  'statefulsets.apps',
  'deployments.apps',
  'jobs.batch',
  'cronjobs.batch',
  'networkpolicies.networking.k8s.io',
  'poddisruptionbudgets.policy',
  'servicemonitors.monitoring.coreos.com',
  'certificates.cert-manager.io',
];

/**
 * The installed releases before and after an apply of manifests. The API server returns the new objects from a dry run,
 * so both lists have the same defaults.
 *
 * @param manifests the objects of releases
 * @param namespace the namespace of manifests without one; undefined: the one of kubectl's context
 * @throws if kubectl fails
 */
export function onCluster(
  manifests: readonly Manifest[],
  namespace: string | undefined,
): [before: Manifest[], after: Manifest[]] {
  const next = manifests.map((each) => ({ ...each, metadata: { namespace, ...each.metadata } }));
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

/** The objects on the cluster of the releases that manifests describe, and those of others that have their names. */
function installed(manifests: readonly Manifest[]): Manifest[] {
  const known = kubectl(['api-resources', '--verbs=list', '--namespaced', '--output=name']).split(
    '\n',
  );
  const kinds = KINDS.filter((kind) => known.includes(kind)).join(',');
  const names = new Set(manifests.map(({ metadata }) => metadata.labels?.[RELEASE_LABEL]));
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
