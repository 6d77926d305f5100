import { formatExamples, type Parent, type Runner, refuseNamespace } from '../command';
import { table } from '../layout';
import { listTopics, readTopic } from '../operations/docs';

/** Prints the documentation that messages refer to. */
export function addDocs(parent: Parent, run: Runner): void {
  parent
    .command('docs')
    .summary('Print a runbook or a how-to guide')
    .description('Print a runbook or a how-to guide. Without a topic, list the pages.')
    .argument('[topic]', 'a page, or PAGE/SECTION')
    .hook('preAction', refuseNamespace('the pages are the same for every namespace'))
    .addHelpText(
      'after',
      formatExamples({ 'Print the runbook of an alert': 'docs alerts/RedisNoMaster' }),
    )
    .action(
      run(async (_session, topic) => {
        const lines = topic ? [readTopic(topic)] : table([['TOPIC', 'TITLE'], ...listTopics()]);
        return { output: `${lines.join('\n')}\n` };
      }),
    );
}
