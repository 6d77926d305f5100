import { CommandError } from '../../command';
import { KubectlError } from '../../kube/kubectl';
import { waitFor } from '../../wait';
import type { Action, Step } from '../diff';
import { awaitWhole, hasMaster, makeMaster } from './members';
import { stateOf } from './rollout';
import { type Context, EXEC, type Task } from './task';

const TITLES: { readonly [id in Step['id']]?: string } = {
  'take-over': 'Taking over from the source',
  promote: 'Promoting the standby',
  'rewrite-aof': 'Rewriting the append-only files',
  'save-snapshots': 'Saving snapshots',
  'switch-persistence': 'Switching persistence',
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
      if ((await stateOf(kubectl, release.name)).master === action.to) return;
      await awaitWhole(context);
      return makeMaster(context, action.to);
    case 'exec':
      return kubectl.exec(action.pod, action.command, { seconds }).catch((error) => {
        const isMoved = action.command[0] === 'mv' && /No such file/.test(error.stderr);
        if (!(error instanceof KubectlError && isMoved)) throw error;
      });
    case 'redis': {
      const reply = (await redis(action.pod, ...action.command)).trim();
      if (/^(OK|Background|ERR Background .* in progress)/.test(reply)) return;
      throw new CommandError(`${action.pod} rejects ${action.command.join(' ')}: ${reply}`);
    }
    case 'await-rewrite': {
      const info = await waitFor(seconds, async () => {
        const text = await redis(action.pod, 'INFO', 'persistence');
        return /aof_rewrite_in_progress:0/.test(text) && /_scheduled:0/.test(text) && text;
      });
      if (info && (action.mayFail || info.includes('aof_last_bgrewrite_status:ok'))) return;
      throw new CommandError(`${action.pod} has not rewritten its append-only file; see its log`);
    }
    case 'await-snapshot': {
      const info = await waitFor(seconds, async () => {
        const text = await redis(action.pod, 'INFO', 'persistence');
        return text.includes('rdb_bgsave_in_progress:0') && text;
      });
      if (info?.includes('rdb_last_bgsave_status:ok')) return;
      throw new CommandError(`${action.pod} has not saved its snapshot; see its log`);
    }
    default:
      throw new Error(`${action.kind} has a task of its own`);
  }
}
