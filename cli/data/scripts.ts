import { textFile } from '../../lib/internal';
import { CommandError } from '../command';
import { KubectlError } from '../kubectl';

/** The command that runs a script of lib/operations, which no release carries. */
export function script(name: 'dump' | 'load' | 'replace', ...args: string[]): string[] {
  const before = name === 'load' ? ['. /etc/redis/library.sh', textFile('jobs', 'server.sh')] : [];
  const text = [...before, textFile('operations', `${name}.sh`)].join('\n');
  return ['sh', '-c', text, `${name}.sh`, ...args];
}

/** A log line of a script, without the time and the name of the script. */
export const withoutPrefix = (line: string) => line.replace(/^\S+Z \S+: /, '');

/** For `catch`: puts the last words of a failed script or of kubectl into a sentence. */
export const explain =
  (sentence: (reason: string) => string) =>
  (error: unknown): never => {
    if (!(error instanceof KubectlError)) throw error;
    throw new CommandError(sentence(withoutPrefix(error.message).replace(/\.$/, '')));
  };
