// Keeps the Services of a migration's source, such as a Helm chart's Redis, away from the new pods.

import { hasReleaseLabel, type Service, selects } from '../../kube';
import { type Context, prerequisite, type Task } from './task';

/** Bitnami's pods have this label, and a release in a migration is never installed with Helm. */
const HELM_LABEL = { 'app.kubernetes.io/managed-by': 'Helm' };

/**
 * Bitnami's `redis-headless` selects only a name and an instance. A release of the same name has
 * both labels, and can never drop them, because a StatefulSet's selector is immutable. So the old
 * Service gets a narrower selector, or its clients would reach replicas that reject their writes.
 */
export async function sourceServiceTasks({ kubectl, release }: Context): Promise<Task[]> {
  if (!release.descriptor.migratesFrom) return [];
  const memberLabels = release.statefulSet.spec.template.metadata?.labels ?? {};
  const [services, pods] = await Promise.all([kubectl.list('services'), kubectl.list('pods')]);
  const otherPods = pods.filter((pod) => !hasReleaseLabel(pod));

  const tasks: Task[] = [];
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
    const isOfHelm = (labels: Record<string, string>) =>
      selects({ matchLabels: HELM_LABEL }, labels);
    const canNarrow = oldLabels.every(isOfHelm) && !isOfHelm(memberLabels);
    tasks.push(canNarrow ? narrowingTask(kubectl, service) : manualTask(service));
  }
  return tasks;
}

function narrowingTask(kubectl: Context['kubectl'], { metadata, spec }: Service): Task {
  const patch = JSON.stringify({ spec: { selector: { ...spec?.selector, ...HELM_LABEL } } });
  return {
    text: `Limit the Service ${metadata.name} to the old pods, or it would lead to the new ones too.`,
    title: `Limiting the Service ${metadata.name}`,
    needs: ['patch services'],
    run: () => kubectl.run(['patch', 'service', metadata.name, '--type=merge', `--patch=${patch}`]),
  };
}

function manualTask({ metadata }: Service): Task {
  return prerequisite(
    `The Service ${metadata.name} would also lead to the new pods, which reject writes. Add a ` +
      'label that only the old pods have to its selector, or give the release another name.',
  );
}
