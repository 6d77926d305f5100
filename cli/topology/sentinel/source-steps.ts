// The steps for the source of a migration, such as a Helm chart's Redis. They keep its Services away
// from the new pods, and its pods behind their NetworkPolicy.

import { INSTANCE_LABEL, RELEASE_LABEL } from '../../../lib/internal';
import { guide } from '../../command-lines';
import {
  filterKind,
  hasReleaseLabel,
  ignoreFailure,
  type Kubectl,
  type KubeObject,
  type NetworkPolicy,
  type Service,
  selects,
} from '../../kube';
import type { RenderedRelease } from '../../release';
import { endsMigration, isMigrating, kubectlAction, prerequisite } from '../change';
import type { Step } from '../step-types';
import type { Change } from '../topology';

/** Bitnami's pods have this label, and a release in a migration is never installed with Helm. */
const HELM_LABEL = { 'app.kubernetes.io/managed-by': 'Helm' };

const isOfHelm = (labels: Record<string, string>) => selects({ matchLabels: HELM_LABEL }, labels);

/** In place of the steps below, if the source's objects cannot be read. */
const CHECK_SOURCE_SERVICES = prerequisite(
  "If the source's Services would also select the new pods, limit them to the old ones. " +
    `See ${guide('move-a-running-redis/1-start-replication')}.`,
);
const CHECK_SOURCE_POLICY = prerequisite(
  'If this replaces the NetworkPolicy of the source, keep a copy for the old pods. ' +
    `See ${guide('move-a-running-redis/3-switch-the-services')}.`,
);

export async function readSourceSteps(
  kubectl: Kubectl,
  release: RenderedRelease,
  change: Change | undefined,
  installed: readonly KubeObject[],
): Promise<Step[]> {
  if (isMigrating(release)) {
    const steps = await readServiceSteps(kubectl, release).catch(ignoreFailure('forbidden'));
    return steps ?? [CHECK_SOURCE_SERVICES];
  }
  if (change === undefined || !endsMigration(change)) return [];
  return filterKind(installed, 'NetworkPolicy')
    .filter((policy) => !hasReleaseLabel(policy))
    .map((policy) => copyPolicyStep(release, policy));
}

/** Two files do not show the source, so these steps are up to the user. */
export function listSourceSteps(release: RenderedRelease, change: Change | undefined): Step[] {
  if (change === undefined) return isMigrating(release) ? [CHECK_SOURCE_SERVICES] : [];
  return endsMigration(change) ? [CHECK_SOURCE_POLICY] : [];
}

/**
 * Bitnami's `redis-headless` selects only a name and an instance. A release of the same name has
 * both labels, and can never drop them, because a StatefulSet's selector is immutable. So the old
 * Service gets a narrower selector, or its clients would reach replicas that reject their writes.
 */
async function readServiceSteps(kubectl: Kubectl, release: RenderedRelease): Promise<Step[]> {
  const memberLabels = release.statefulSet.spec.template.metadata?.labels ?? {};
  const [services, pods] = await Promise.all([kubectl.list('services'), kubectl.list('pods')]);
  const otherPods = pods.filter((pod) => !hasReleaseLabel(pod));

  const steps: Step[] = [];
  for (const service of services) {
    const selector = service.spec?.selector ?? {};
    const isManual = Object.keys(selector).length === 0;
    if (hasReleaseLabel(service) || isManual || !selects({ matchLabels: selector }, memberLabels))
      continue;
    const oldLabels = otherPods
      .map(({ metadata }) => metadata.labels ?? {})
      .filter((labels) => selects({ matchLabels: selector }, labels));
    // Without old pods, it is the user's own Service for the release.
    if (oldLabels.length === 0) continue;
    const canNarrow = oldLabels.every(isOfHelm) && !isOfHelm(memberLabels);
    steps.push(canNarrow ? narrowingStep(service) : manualStep(service));
  }
  return steps;
}

function narrowingStep({ metadata: { name }, spec }: Service): Step {
  const patch = JSON.stringify({ spec: { selector: { ...spec?.selector, ...HELM_LABEL } } });
  return {
    id: 'limit-source-service',
    phase: 'prepare',
    text: `Limit the Service ${name} to the old pods, or it would lead to the new ones too.`,
    title: `Limiting the Service ${name}`,
    needs: ['patch services'],
    actions: [kubectlAction('patch', 'service', name, '--type=merge', `--patch=${patch}`)],
  };
}

function manualStep({ metadata }: Service): Step {
  return prerequisite(
    `The Service ${metadata.name} would also lead to the new pods, which reject writes. Add a ` +
      'label that only the old pods have to its selector, or give the release another name.',
  );
}

/**
 * If the source and the release both have a NetworkPolicy named `redis`, the apply that ends the
 * migration overwrites the source's. The source's pods still have all data, so a copy of their
 * policy, `redis-source`, protects them until they are removed.
 */
function copyPolicyStep({ name }: RenderedRelease, policy: NetworkPolicy): Step {
  const { apiVersion, kind, metadata, spec } = policy;
  const notOfRelease = { key: RELEASE_LABEL, operator: 'DoesNotExist' };
  const matchExpressions = [...(spec.podSelector?.matchExpressions ?? []), notOfRelease];
  const copy = {
    apiVersion,
    kind,
    // With this label, the user finds it among the remaining objects of the source's chart.
    metadata: { name: `${metadata.name}-source`, labels: { [INSTANCE_LABEL]: name } as object },
    spec: { ...spec, podSelector: { ...spec.podSelector, matchExpressions } },
  };
  return {
    id: 'copy-source-policy',
    phase: 'prepare',
    text:
      `Copy the NetworkPolicy ${metadata.name} to ${copy.metadata.name}, which protects the old ` +
      'pods until you remove them.',
    title: "Copying the source's NetworkPolicy",
    needs: ['create networkpolicies.networking.k8s.io'],
    actions: [{ kind: 'create', object: copy as KubeObject }],
  };
}
