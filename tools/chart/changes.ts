// The table of changes for `helm upgrade`: the same rows and steps, with commands for a release
// that Helm owns. templates/_upgrade.tpl finds the rows that apply, and fills in the values.

import { listRows, listSteps } from '../../cli/changes';
import { sentinel } from '../../cli/topology/sentinel';
import { withPaths } from '../docs/links';

const KUBECTL = 'kubectl -n {{namespace}}';

type ByStep<T> = Partial<Record<string, T>>;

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

function forEachMember(command: string): string {
  const wait = `${KUBECTL} wait statefulset/{{name}} --for='jsonpath={.status.readyReplicas}={{members}}' --timeout=15m`;
  return `for pod in {{pods}}; do ${wait} && ${command} || break; done`;
}

/** How a step is done without the command line's `apply`. */
const COMMANDS: ByStep<string[]> = {
  'upgrade-backup': [
    `job=$(${KUBECTL} create job {{name}}-backup-$(date +%s) --from=cronjob/{{name}}-backup -o name)`,
    `${KUBECTL} wait $job --for=condition=complete --timeout=1h`,
  ],
  'evict-keys': [
    `for pod in {{old-pods}}; do ${KUBECTL} exec $pod -c redis -- sh /etc/redis/cli.sh CONFIG SET {{memory-settings}}; done`,
  ],
  'lower-min-replicas': [
    `for pod in {{pods}}; do ${KUBECTL} exec $pod -c redis -- sh /etc/redis/cli.sh CONFIG SET min-replicas-to-write {{min-replicas}}; done`,
  ],
  'scale-down': [
    `${KUBECTL} scale statefulset {{name}} --replicas={{members}}`,
    `${KUBECTL} delete pod {{removed-pods}} --ignore-not-found`,
  ],
  'expand-volumes': [
    `for pod in {{pods}}; do ${KUBECTL} patch pvc data-$pod --patch='{"spec":{"resources":{"requests":{"storage":"{{size}}"}}}}'; done`,
  ],
  'label-volumes': ['{{label-volumes}}'],
  'orphan-pods': [`${KUBECTL} delete statefulset {{name}} --cascade=orphan`],
  'restart-all': [
    `${KUBECTL} delete pods -l cdk8s-redis-ha/release={{name}},app.kubernetes.io/component=database{{stop-options}}`,
  ],
  'restart-in-order': [forEachMember(`${KUBECTL} delete pod $pod`)],
  'replace-volumes': [
    forEachMember(`${KUBECTL} delete pvc data-$pod --wait=false && ${KUBECTL} delete pod $pod`),
  ],
  'delete-claims': [`for pod in {{pods}}; do ${KUBECTL} delete pvc data-$pod; done`],
  wait: [`${KUBECTL} rollout status statefulset/{{name}} --timeout=15m`],
  'delete-snapshots': [
    `for pod in {{pods}}; do ${KUBECTL} exec $pod -c redis -- rm -f /data/dump.rdb; done`,
  ],
};

/** The same in words, for a step that is not a list of commands. */
const INSTRUCTIONS: ByStep<string> = {
  switchover: `Delete the master's pod until \`${KUBECTL} exec {{name}}-0 -- sh /etc/redis/cli.sh ROLE\` says master, or run \`cdk8s-redis-ha switchover {{name}} -n {{namespace}} --to {{name}}-0\`.`,
};

/** The steps that Helm does in another way. */
const TEXTS: ByStep<string> = {
  apply: 'Run this `helm upgrade` again, without --wait or --atomic, and add: --set {{confirm}}',
  'create-secrets': 'If you have named your own Secrets, create the keys that the new pods need.',
  'check-memory':
    'Check that `used_memory` in `INFO memory` is at least 10% below the new `maxmemory`. If it ' +
    'was higher before, rewrite the data files: docs/how-to/operate.md#rewrite-the-data-files.',
  'delete-members': 'Delete the PVCs of the removed members, unless you need them.',
};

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

export function describeChanges() {
  const rows = listRows(sentinel)
    .filter(({ id }) => !unchecked.includes(id))
    .filter(
      // Helm has no preview, so it also asks before it deletes data.
      ({ steps, alternative, deletesData }) =>
        steps !== undefined || alternative !== undefined || deletesData,
    );
  const steps = listSteps(sentinel).map(([id, { text }]) => {
    const sentences = [TEXTS[id] ?? text, INSTRUCTIONS[id]].filter(Boolean).join(' ');
    const commands = COMMANDS[id] ?? [];
    return { id, text: withPaths([sentences, ...commands].join('\n     ')) };
  });
  const afterApply = steps.findIndex(({ id }) => id === 'apply') + 1;
  steps.splice(afterApply, 0, DELETE_VOLUME);
  const entries = rows.map(({ id, title, reason, steps: ids, alternative, concernsOldData }) => [
    id,
    {
      title,
      why: reason,
      steps: withoutConflicts(ids),
      instead: alternative && withPaths(alternative),
      concernsOldData,
    },
  ]);
  return { rows: Object.fromEntries(entries), steps };
}
