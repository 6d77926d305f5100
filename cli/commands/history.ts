import {
  type Command,
  formatJson,
  JSON_OPTION,
  parseRevisionArguments,
  RELEASE_ARGUMENT,
} from '../command';
import { findHistory, findRevision, formatRevision, type Revision } from '../operations/history';
import { table } from '../terminal';

/** Lists a release's revisions, or prints one. */
export const history: Command = {
  name: 'history',
  summary: 'List the applied revisions, or print one',
  description: `List the last ten revisions that apply has installed, or print the release file of
one. They are kept in the cluster, without any Secret, until uninstall --delete-data.`,
  arguments: { '[revision]': 'the number of the revision to print', ...RELEASE_ARGUMENT },
  options: JSON_OPTION,
  examples: {
    'List the revisions': 'history -n shop',
    'Get a lost release file back': 'history 3 -n shop > release.yaml',
  },
  run: async (args, { output }, { kubectl }) => {
    const { number, name } = parseRevisionArguments(args);
    const revisions = await findHistory(kubectl, name);
    if (number !== undefined) {
      const revision = findRevision(revisions, number);
      return { output: output ? formatJson(revision) : formatRevision(revision) };
    }
    if (output) {
      const withoutManifests = revisions.map(({ manifests: _manifests, ...rest }) => rest);
      return { output: formatJson(withoutManifests) };
    }
    return { output: formatHistory(revisions) };
  },
};

function formatHistory(revisions: readonly Revision[]): string {
  const rows = revisions.map(({ number, time, isFinished, summary }) => [
    String(number),
    time.slice(0, 16).replace('T', ' '), // 2026-12-24 02:00
    isFinished ? 'applied' : 'unfinished',
    summary,
  ]);
  const lines = table([['REVISION', 'TIME (UTC)', 'STATE', 'CHANGE'], ...rows]);
  return `${lines.join('\n')}\n`;
}
