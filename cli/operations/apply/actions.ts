import { CommandError } from '../../errors';
import type { Action, Step } from '../diff';
import { awaitWhole, hasMaster, makeMaster } from './members';
import { masterName, stateOf } from './rollout';
import { type Context, EXEC, type Task } from './task';

const TITLES: { readonly [id in Step['id']]?: string } = {
  'take-over': 'Taking over from the source',
  promote: 'Promoting the standby',
  switchover: 'Moving the master to the first member',
  'lower-min-replicas': 'Lowering min-replicas-to-write',
  'scale-down': 'Removing the surplus pods',
  'orphan-pods': 'Deleting the StatefulSet, keeping its pods',
  'delete-jobs': 'Deleting the Job',
  'delete-services': 'Deleting the Service',
  'restart-all': 'Stopping all pods',
  'delete-snapshots': 'Deleting the old snapshots',
};

/** Converts a step from the table of changes into a task. */
export function taskOf(context: Context, { id, text, actions }: Step): Task {
  if (actions.length === 0) return { text, isPrerequisite: id !== 'update-clients' };
  const { terminal } = context;
  const run = () =>
    terminal.step(TITLES[id] ?? text, async () => {
      if ((id === 'take-over' || id === 'promote') && (await hasMaster(context))) return;
      for (const action of actions) await perform(context, action);
    });
  return { text, needs: actions.flatMap(needsOf), run };
}

function needsOf(action: Action): string[] {
  switch (action.kind) {
    case 'delete':
      return action.objects.map((each) => `delete ${each}`);
    case 'delete-pods':
      return ['delete pods'];
    case 'orphan-pods':
      return ['delete statefulsets.apps', 'create statefulsets.apps'];
    case 'scale':
      return ['patch statefulsets.apps --subresource=scale', 'delete pods'];
    case 'switchover':
      return [EXEC, 'delete pods'];
    default:
      return [EXEC];
  }
}

async function perform(context: Context, action: Action): Promise<unknown> {
  const { kubectl, release, seconds } = context;
  const redis = (pod: string, ...command: readonly string[]) =>
    kubectl.exec(pod, ['sh', '/etc/redis/cli.sh', ...command], { seconds });
  switch (action.kind) {
    case 'delete':
      return kubectl.delete(action.objects);
    case 'delete-pods': {
      const labels = Object.entries(release.statefulSet.spec?.selector.matchLabels);
      return kubectl.delete(['pods'], `--selector=${labels.map((each) => each.join('=')).join()}`);
    }
    case 'orphan-pods':
      return kubectl.delete([`statefulset/${release.name}`], '--cascade=orphan');
    case 'scale': {
      await kubectl.run(['scale', `statefulset/${release.name}`, `--replicas=${action.replicas}`]);
      const pods = action.removes.map((pod) => `pod/${pod}`);
      return kubectl.delete(pods);
    }
    case 'switchover':
      // After an interrupted scale-down, the master is already in place, and the Sentinels report
      // missing members.
      if (masterName(await stateOf(kubectl, release.name)) === action.to) return;
      await awaitWhole(context);
      return makeMaster(context, action.to);
    case 'exec':
      return kubectl.exec(action.pod, action.command, { seconds });
    case 'redis': {
      const reply = (await redis(action.pod, ...action.command)).trim();
      if (reply === 'OK') return;
      throw new CommandError(`${action.pod} rejects ${action.command.join(' ')}: ${reply}`);
    }
    default:
      throw new Error(`${action.kind} has a task of its own`);
  }
}
