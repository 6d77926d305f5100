// The table of changes for `helm upgrade`: the same rows and steps, with placeholders for the
// release. templates/_upgrade.tpl finds the rows that apply, and fills in the values.

import {
  formatCommands,
  listFunctionLines,
  listRows,
  listSteps,
  STEPS,
  type StepId,
  type Subject,
} from '../../cli/changes';
import type { Action, Change, StepType } from '../../cli/topology';
import { sentinel } from '../../cli/topology/sentinel';
import { withPaths } from '../docs/links';

const KUBECTL = 'kubectl -n {{namespace}}';

/** The rows that `helm upgrade` does not look for, and why. */
const UNCHECKED = {
  'the chart creates the keys, or refuses without them': 'new-secret',
  'it does not know the size of the data': 'memory-below-data encodings',
  'the API server refuses it': 'load-balancer-class',
  'no values make this change':
    'kind stop-deletes-volumes add-restore job ip-family missing-members selector ' +
    'fewer-members-with-source add-source other-source end-migration',
};
const unchecked = Object.values(UNCHECKED).flatMap((ids) => ids.split(' '));

/** A placeholder is `@name@` here, which needs no quotes in a shell, and `{{name}}` in the chart. */
const SUBJECT: Subject = {
  name: '@name@',
  group: '@name@',
  members: '@members@',
  selector: 'cdk8s-redis-ha/release=@name@,app.kubernetes.io/component=database',
  pods: ['@pods@'],
  oldPods: ['@old-pods@'],
  removedPods: ['@removed-pods@'],
  stopOptions: ['@stop-options@'],
  minReplicas: '@min-replicas@',
  loweredPods: [],
  memorySettings: ['@memory-settings@'],
  volumeSize: '@size@',
  toExpand: ['@pods@'],
  toReplace: [{ pod: '@pods@', isOnEmptyDir: false }],
  movingGroups: [],
  podsWithClaims: ['@pods@'],
  earlierClaims: ['data-@name@-0 and so on'],
  unusedClaims: ['data-@unused-pods@'],
  claimEdits: [],
  passwords: [],
  otherKeys: [],
  jobs: [],
  services: [],
  takesOver: false,
};

const PLACE = { name: '@name@', namespace: '@namespace@', formatApply: () => [] };

/** A kubectl action names one pod, so a placeholder for several needs a loop. */
function formatAction(action: Action): string[] {
  return formatCommands({ actions: [action] }, PLACE).map((line) => {
    const pods = /@[a-z-]*pods@/.exec(line)?.[0];
    if (action.kind !== 'kubectl' || pods === undefined) return line;
    return `for pod in ${pods}; do ${line.replace(pods, () => '$pod')}; done`;
  });
}

/** What only Helm can word, or does in another way. */
const TEXTS: Partial<Record<StepId, string>> = {
  apply: 'Run this `helm upgrade` again, without --wait or --atomic, and add: --set {{confirm}}',
  'create-keys': 'If you have named your own Secrets, create the keys that the new pods need.',
  'create-secrets': 'Copy the current passwords to their new keys.',
  'check-memory':
    'Check that `used_memory` in `INFO memory` is at least 10% below the new `maxmemory`. If it ' +
    'was higher before, rewrite the data files: docs/how-to/operate.md#rewrite-the-data-files.',
  'label-volumes': `${STEPS['label-volumes'].text}\n     {{label-volumes}}`,
};

function formatStep(id: StepId): string {
  const { text, verb, actions }: StepType<Change, Subject> = STEPS[id];
  const commands = verb
    ? formatCommands({ verb, actions: [] }, PLACE)
    : (actions?.(SUBJECT) ?? []).flatMap(formatAction);
  const sentences = TEXTS[id] ?? (typeof text === 'string' ? text : text(SUBJECT));
  const lines = [withPaths(sentences), ...listFunctionLines(commands), ...commands];
  return lines.join('\n     ').replaceAll(/@([a-z-]+)@/g, '{{$1}}');
}

/** Only Helm has this step, because the command line refuses to discard the data of one server. */
const DELETE_VOLUME = {
  id: 'delete-volume',
  text: `Delete the PVC with ALL DATA, and the pod. The server must not find the old files.
     ${KUBECTL} delete pvc data-{{name}}-0 --wait=false
     ${KUBECTL} delete pod {{name}}-0 --ignore-not-found`,
};

/**
 * `kubectl scale` becomes an owner of `spec.replicas`, so the next change of `members` would be a
 * conflict for the server-side apply of Helm 4.2 (pkg/cmd/install.go). A new StatefulSet has no
 * other owner.
 */
function withoutConflicts(steps: readonly string[] | undefined): readonly string[] | undefined {
  return steps?.includes('scale-down') ? [...steps, 'orphan-pods'] : steps;
}

/** The chart generates new passwords itself. */
const withoutNewPasswords = (steps: readonly string[] | undefined) =>
  steps?.filter((id) => id !== 'create-secrets' || !steps.includes('create-keys'));

export function describeChanges() {
  const rows = listRows(sentinel)
    .filter(({ id }) => !unchecked.includes(id))
    .filter(
      // Helm has no preview, so it also asks before it deletes data.
      ({ steps, alternative, deletesData }) =>
        steps !== undefined || alternative !== undefined || deletesData,
    );
  const used = ['apply', 'wait', ...rows.flatMap((row) => row.steps ?? [])];
  const steps = listSteps(sentinel)
    .filter(({ id }) => used.includes(id))
    .map(({ id, type }) => ({
      id,
      text: id in STEPS ? formatStep(id as StepId) : withPaths(String(type.text)),
    }));
  const afterApply = steps.findIndex(({ id }) => id === 'apply') + 1;
  steps.splice(afterApply, 0, DELETE_VOLUME);
  const entries = rows.map(({ id, title, reason, steps: ids, alternative, concernsOldData }) => [
    id,
    {
      title,
      why: reason,
      steps: withoutConflicts(withoutNewPasswords(ids)),
      instead: alternative && withPaths(alternative),
      concernsOldData,
    },
  ]);
  return { rows: Object.fromEntries(entries), steps };
}
