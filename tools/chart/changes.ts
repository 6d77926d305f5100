// The table of changes for `helm upgrade`: the same rows and steps, with commands for a release
// that Helm owns. templates/_upgrade.tpl finds the rows that apply.

import { listRows, listSteps } from '../../cli/operations/diff';
import { sentinel } from '../../cli/topology/sentinel';
import { withPaths } from '../docs/links';

const KUBECTL = 'kubectl -n @NAMESPACE@';

type ByStep = Partial<Record<string, string>>;

/** How a step is done without the command line's `apply`. */
const COMMANDS: ByStep = {
  switchover: `Delete the master's pod until \`${KUBECTL} exec @NAME@-0 -- sh /etc/redis/cli.sh ROLE\` says master, or run \`cdk8s-redis-ha switchover @NAME@ -n @NAMESPACE@ --to @NAME@-0\`.`,
  'lower-min-replicas': `\n     for pod in @PODS@; do ${KUBECTL} exec $pod -c redis -- sh /etc/redis/cli.sh CONFIG SET min-replicas-to-write @MIN_REPLICAS@; done`,
  'scale-down': `\n     ${KUBECTL} scale statefulset @NAME@ --replicas=@MEMBERS@\n     ${KUBECTL} delete pod @REMOVED_PODS@ --ignore-not-found`,
  'expand-volumes': `\n     for pod in @PODS@; do ${KUBECTL} patch pvc data-$pod --patch='{"spec":{"resources":{"requests":{"storage":"@SIZE@"}}}}'; done`,
  'orphan-pods': `\n     ${KUBECTL} delete statefulset @NAME@ --cascade=orphan`,
  'restart-all': `\n     ${KUBECTL} delete pods -l cdk8s-redis-ha/release=@NAME@,app.kubernetes.io/component=database`,
  wait: `\n     ${KUBECTL} rollout status statefulset/@NAME@ --timeout=15m`,
  'delete-snapshots': `\n     for pod in @PODS@; do ${KUBECTL} exec $pod -c redis -- rm -f /data/dump.rdb; done`,
};

/** The steps that Helm does in another way. */
const TEXTS: ByStep = {
  apply: 'Run this `helm upgrade` again, without --wait or --atomic, and add: --set @CONFIRM@',
  'create-secrets': 'If you have named your own Secrets, create the keys that the new pods need.',
  'check-memory':
    'Check that `used_memory` in `INFO memory` is at least 10% below the new `maxmemory`.',
  'delete-members': 'Delete the PVCs of the removed members, unless you need them.',
};

export function describeChanges() {
  const rows = listRows(sentinel).filter(
    ({ steps, alternative }) => steps !== undefined || alternative !== undefined,
  );
  const steps = listSteps(sentinel).map(([id, { text }]) => {
    const command = COMMANDS[id] ?? '';
    // A sentence continues the text. A command starts with its own line break.
    const space = /^\w/.test(command) ? ' ' : '';
    return { id, text: withPaths(`${TEXTS[id] ?? text}${space}${command}`) };
  });
  const entries = rows.map(({ id, title, reason, steps: ids, alternative }) => [
    id,
    { title, why: reason, steps: ids, instead: alternative && withPaths(alternative) },
  ]);
  return { rows: Object.fromEntries(entries), steps };
}
