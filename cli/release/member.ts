// How the command line runs redis-cli and the release's scripts in a member's pod.

import { RUN_PATH, SCRIPTS_PATH } from '../../lib/internal';
import { kubectlLine } from '../command-lines';
import { CommandError } from '../errors';
import type { ExecOptions, Kubectl } from '../kube';
import { Info } from './info';

/** The command that runs a script from the ConfigMap. */
export const scriptCommand = (name: string, ...args: readonly string[]) => [
  'sh',
  `${SCRIPTS_PATH}/${name}`,
  ...args,
];

/** The command that runs redis-cli, logged in and with the release's TLS settings. */
export const redisCliCommand = (...args: readonly string[]) => scriptCommand('cli.sh', ...args);

/**
 * The command that runs shell code, which can use the functions of the release's scripts.
 *
 * @param name the value of `$0`, which `args` follow as `$1` and so on
 */
export function shellCommand(code: string, name = 'sh', ...args: readonly string[]): string[] {
  return ['sh', '-c', `. ${SCRIPTS_PATH}/library.sh\n${code}`, name, ...args];
}

/** Where a member keeps the passwords that it started with, in a file for each user. */
const PASSWORDS_DIR = `${RUN_PATH}/passwords`;

/** The arguments for kubectl that print the password that a member was started with. */
export function printPasswordArguments(pod: string, user: string): string[] {
  return ['exec', pod, '-c', 'redis', '--', 'cat', `${PASSWORDS_DIR}/${user}`];
}

/** A line for the user to type, which reaches a member even while it is not ready. */
export const redisCliLine = (namespace: string, pod: string, ...command: string[]) =>
  kubectlLine(namespace, 'exec', pod, '-c', 'redis', '--', ...redisCliCommand(...command));

/** Parses the lines such as `state=frozen` that scripts print, and ignores all other lines. */
export function parseFields(text: string): { readonly [key: string]: string | undefined } {
  const matches = [...text.matchAll(/^(\w+)=(.*)$/gm)];
  return Object.fromEntries(matches.map(([, key, value]) => [key, value]));
}

/** The client for one member. Every method throws a KubectlError if it can't reach the pod. */
export class Member {
  public constructor(
    private readonly kubectl: Kubectl,
    public readonly pod: string,
    private readonly options: ExecOptions = {},
  ) {}

  /** Sends a command to the server, and returns the reply, which may be an error message. */
  public async send(...command: readonly string[]): Promise<string> {
    return (await this.kubectl.exec(this.pod, redisCliCommand(...command), this.options)).trim();
  }

  public async info(): Promise<Info> {
    return new Info(await this.send('INFO'));
  }

  /**
   * Changes a directive until the server restarts.
   *
   * @throws CommandError if the server rejects it
   */
  public async configure(directive: string, value: string | number): Promise<void> {
    const reply = await this.send('CONFIG', 'SET', directive, String(value));
    if (reply !== 'OK') throw new CommandError(`${this.pod} rejects ${directive}: ${reply}`);
  }
}
