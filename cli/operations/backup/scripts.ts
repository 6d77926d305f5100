import { textFile } from '../../../lib/internal';
import { CommandError } from '../../command';
import { KubectlError } from '../../kube/kubectl';

/** The command that runs a script from lib/sentinel/operations. These scripts are not in the ConfigMap. */
export function script(name: 'dump' | 'load' | 'replace', ...args: string[]): string[] {
  const before =
    name === 'load' ? ['. /etc/redis/library.sh', textFile('backup', 'server.sh')] : [];
  const text = [...before, textFile('sentinel/operations', `${name}.sh`)].join('\n');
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
