import { join } from 'node:path';
import { cliSession } from './cli-session';
import { run } from './command';

export const CHART = join(__dirname, '../../../chart');

/** A session in which Helm owns the release `redis`. Its values are the session's release file. */
export function helmSession() {
  const session = cliSession();
  const { release, edit } = session;
  const helm = (...words: string[]) => run('helm', [...words, '-n', release.namespace]);

  /** Installs or upgrades, with these top-level settings replaced from now on. */
  const upgrade = (changes: object, ...flags: string[]) =>
    helm('upgrade', '--install', 'redis', CHART, '-f', edit(changes), ...flags);

  /** Runs the commands that a refused upgrade prints, and that upgrade where it says so. */
  async function followSteps(changes: object): Promise<void> {
    const refusal: string = await upgrade(changes).then(
      () => Promise.reject(new Error('the upgrade was not refused')),
      ({ message }) => message,
    );
    for (const [, command, flag] of refusal.matchAll(/((?:^ {5}.*\n?)+)|add: --set (\S+)$/gm))
      await (flag ? upgrade({}, `--set=${flag}`) : run('sh', ['-ec', command]));
  }

  return { ...session, helm, upgrade, followSteps };
}
