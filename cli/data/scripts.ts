import { textFile } from '../../lib/internal';
import { CommandError } from '../command';
import { KubectlError } from '../kubectl';

/** The command that runs a script from lib/operations. These scripts are not in the ConfigMap. */
export function script(name: 'dump' | 'load' | 'replace', ...args: string[]): string[] {
  const before = name === 'load' ? ['. /etc/redis/library.sh', textFile('jobs', 'server.sh')] : [];
  const text = [...before, textFile('operations', `${name}.sh`)].join('\n');
  return ['sh', '-c', text, `${name}.sh`, ...args];
}

/** Strips the timestamp and script name from a script's log line. */
export const withoutPrefix = (line: string) => line.replace(/^\S+Z \S+: /, '');

/** For `catch`: wraps the last line from a failed script or kubectl in a sentence. */
export const explain =
  (sentence: (reason: string) => string) =>
  (error: unknown): never => {
    if (!(error instanceof KubectlError)) throw error;
    throw new CommandError(sentence(withoutPrefix(error.message).replace(/\.$/, '')));
  };
