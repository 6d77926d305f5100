import { CommandError } from './errors';
import { Kubectl } from './kube';
import type { Terminal } from './terminal';

const DRY_RUN = 'This was a dry run. To go ahead, run the command without --dry-run.';

/** The parsed options by camelCase name, including the kubectl flags. */
export interface Options {
  readonly [name: string]: unknown;
}

interface Confirmation {
  /** The namespace to show, if it is not the one that kubectl uses by default. */
  readonly namespace?: string;
  /** For a step that deletes data: what the user must type, instead of a yes. */
  readonly typed?: string;
  /** Whether Enter means yes, and a script needs no --yes. */
  readonly isHarmless?: boolean;
}

/** A command's context: the cluster, the terminal and user confirmation. */
export class Session {
  /** Uses the context, kubeconfig and namespace from the command line. */
  public readonly kubectl: Kubectl;
  public readonly yes: boolean;
  public readonly dryRun: boolean;

  public constructor(
    public readonly terminal: Terminal,
    { context, kubeconfig, namespace, yes, dryRun }: Options,
  ) {
    this.kubectl = new Kubectl({ context, kubeconfig, namespace } as Kubectl['flags']);
    this.yes = yes === true;
    this.dryRun = dryRun === true;
  }

  /** Whether the user wants to be asked, and can be. */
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
      terminal.info(DRY_RUN);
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

  private async ask(action: string, { typed, isHarmless }: Confirmation): Promise<boolean> {
    if (typed === undefined) return this.terminal.agrees(`${action}?`, isHarmless);
    const answer = await this.terminal.text(
      `${action}? Type the release name (${typed}) to confirm.`,
    );
    return answer.trim() === typed;
  }
}
