// Formats the command lines that messages tell the user to run.

import { isPlainName, printable } from './untrusted-text';

/** The program name in help text and messages. */
export const PROGRAM = 'cdk8s-redis-ha';

/** A word that no shell changes, such as `--selector=app=redis` or `pod/redis-0`. */
const SHELL_SAFE = /^[\w./:=@,-]+$/;

/** Makes text one shell word on one line: `cart:*` becomes `'cart:*'`. */
export function quoteForShell(word: string): string {
  if (SHELL_SAFE.test(word)) return word;
  // Single quotes cannot contain a single quote, so `it's` becomes `'it'\''s'`.
  const escaped = printable(word).replaceAll("'", "'\\''");
  return `'${escaped}'`;
}

/** For a name that nobody has validated, as in an annotation. Quotes would not disarm a flag. */
export const nameOr = (placeholder: string, name = '') => (isPlainName(name) ? name : placeholder);

/** The options with which the user has selected a cluster. */
interface ClusterOptions {
  readonly context?: string;
  readonly kubeconfig?: string;
}

/** A process runs one command. */
let selectedCluster: ClusterOptions = {};

/** Makes each command that is formatted during the work repeat --context and --kubeconfig. */
export async function withSelectedCluster<T>(
  options: ClusterOptions,
  work: () => Promise<T>,
): Promise<T> {
  const previous = selectedCluster;
  selectedCluster = options;
  try {
    return await work();
  } finally {
    selectedCluster = previous;
  }
}

export function targetFlags(namespace: string | undefined, contextFlag = '--context'): string[] {
  const { context, kubeconfig } = selectedCluster;
  const flags = namespace ? ['-n', namespace] : [];
  if (context) flags.push(`${contextFlag}=${context}`);
  if (kubeconfig) flags.push(`--kubeconfig=${kubeconfig}`);
  return flags;
}

export const commandLine = (...words: readonly string[]) => words.map(quoteForShell).join(' ');

/** A kubectl command for the user to type: `kubectl -n shop get pods`. */
export const kubectlLine = (namespace: string | undefined, ...args: readonly string[]) =>
  commandLine('kubectl', ...targetFlags(namespace), ...args);

/** A Helm command for the user to type: `helm rollback redis -n shop`. */
export const helmLine = (namespace: string, ...args: readonly string[]) =>
  commandLine('helm', ...args, ...targetFlags(namespace, '--kube-context'));

/** A command of this program for the user to type: `npx cdk8s-redis-ha status -n shop`. */
export const cliCommand = (namespace: string | undefined, ...args: readonly string[]) =>
  commandLine('npx', PROGRAM, ...args, ...targetFlags(namespace));

/** The command that prints a page or a section of the documentation. */
export const docsCommand = (topic: string) => commandLine('npx', PROGRAM, 'docs', topic);

/** The same, for use in a sentence. */
export const guide = (topic: string) => `\`${docsCommand(topic)}\``;
