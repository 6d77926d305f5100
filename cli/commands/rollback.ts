import { type Command, cliCommand, parseRevisionArguments, RELEASE_ARGUMENT } from '../command';
import { chooseRollback } from '../operations/apply';
import { APPLY_OPTIONS, applyAll } from './apply';

/** Applies an earlier revision. */
export const rollback: Command = {
  name: 'rollback',
  summary: 'Go back to an earlier revision',
  description: `Apply an earlier revision from the history, with the same preview and the same
checks as apply. It also repairs an update that is stuck. It changes settings, not data: to undo a
loss of data, use restore.`,
  arguments: {
    '[revision]':
      'a number from history (default: the last one that worked before the current one)',
    ...RELEASE_ARGUMENT,
  },
  options: APPLY_OPTIONS,
  changesCluster: true,
  examples: {
    'Undo a bad upgrade': 'rollback -n shop',
    'Go back to revision 3': 'rollback 3 -n shop',
  },
  run: async (args, options, session) => {
    const { number, name } = parseRevisionArguments(args);
    const target = await chooseRollback(session.kubectl, name, number);
    session.terminal.info(`Rolling back to revision ${target.desired.rollbackTo}.`);
    const result = await applyAll([target], options, session);
    if (!session.dryRun) {
      const { release, desired } = target;
      const command = cliCommand(
        release.namespace,
        'history',
        String(desired.rollbackTo),
        release.name,
      );
      session.terminal.info(
        `Revert your own file too, or replace it with the output of \`${command}\`.`,
      );
    }
    return result;
  },
};
