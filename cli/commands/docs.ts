import type { Command } from '../command';
import { table } from '../layout';
import { listTopics, readTopic } from '../operations/docs';

/** Prints the documentation that messages refer to. */
export const docs: Command = {
  name: 'docs',
  summary: 'Print a runbook or a how-to guide',
  description: 'Print a runbook or a how-to guide. Without a topic, list the pages.',
  refusesNamespace: 'the pages are the same for every namespace',
  arguments: { '[topic]': 'a page, or PAGE/SECTION' },
  examples: { 'Print the runbook of an alert': 'docs alerts/RedisNoMaster' },
  run: async ([topic]) => {
    const lines = topic ? [readTopic(topic)] : table([['TOPIC', 'TITLE'], ...listTopics()]);
    return { output: `${lines.join('\n')}\n` };
  },
};
