import { CommandError } from './errors';
import { Kubectl, logIn } from './kube';
import type { Terminal } from './terminal';

const DRY_RUN_MESSAGE = 'This was a dry run. To go ahead, run the command without --dry-run.';

/** The options of the program, and those that every command that changes the cluster has. */
export interface SessionOptions {
  readonly context?: string;
  readonly kubeconfig?: string;
  readonly namespace?: string;
  readonly yes?: boolean;
  readonly dryRun?: boolean;
}

interface Confirmation {
  /** The namespace to show, if it is not the one that kubectl uses by default. */
  readonly namespace?: string;
  /** For a step that deletes data: the release name, which the user must type to confirm. */
  readonly nameToType?: string;
  /** If true, the default answer is yes, and without a terminal --yes is not required. */
  readonly isHarmless?: boolean;
}

/** A command's context: the cluster, the terminal and user confirmation. */
export class Session {
  /** Uses the context, kubeconfig and namespace from the command line. */
  public readonly kubectl: Kubectl;
  public readonly yes: boolean;
  public readonly dryRun: boolean;
  private login?: Promise<void>;

  /** @param forwarded the arguments after `--`, which are meant for another program */
  public constructor(
    public readonly terminal: Terminal,
    { context, kubeconfig, namespace, yes, dryRun }: SessionOptions,
    public readonly forwarded: string[],
  ) {
    this.kubectl = new Kubectl({ context, kubeconfig, namespace }, () => this.logIn());
    this.yes = yes === true;
    this.dryRun = dryRun === true;
  }

  /**
   * On a terminal, lets the user log in to the cluster, once. The first use of `kubectl` does that
   * too, so call it only before a spinner or another program.
   */
  public async logIn(): Promise<void> {
    const { stdin, stderr } = this.terminal.streams;
    if (stdin?.isTTY || stderr.isTTY) this.login ??= logIn(new Kubectl(this.kubectl.flags), stderr);
    await this.login;
  }

  /** Whether prompts are allowed: there is a terminal, and --yes was not given. */
  public get mayAsk(): boolean {
    return this.terminal.isInteractive && !this.yes;
  }

  /**
   * Shows the cluster and namespace, and asks for confirmation unless --yes is given.
   *
   * @param action an imperative without a period, such as `Uninstall redis`
   * @returns false for --dry-run: the command must then end without a change
   * @throws CommandError if the user declines, or can't be asked
   */
  public async confirm(action: string, confirmation: Confirmation = {}): Promise<boolean> {
    const { terminal } = this;
    const target = await this.kubectl.target();
    const namespace = confirmation.namespace ?? target.namespace;
    terminal.info(`Cluster:    ${target.context}\nNamespace:  ${namespace}`);
    if (this.dryRun) {
      terminal.info(DRY_RUN_MESSAGE);
      return false;
    }
    if (this.yes || (confirmation.isHarmless && !terminal.isInteractive)) {
      terminal.info(`${action}.`);
      return true;
    }
    const isConfirmed = await this.ask(action, confirmation);
    if (!isConfirmed) throw new CommandError('not confirmed; nothing was changed');
    return true;
  }

  private async ask(action: string, { nameToType, isHarmless }: Confirmation): Promise<boolean> {
    if (nameToType === undefined) return this.terminal.agrees(`${action}?`, isHarmless);
    const answer = await this.terminal.askForText(
      `${action}? Type the release name (${nameToType}) to confirm.`,
    );
    return answer.trim() === nameToType;
  }
}
