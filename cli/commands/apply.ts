import {
  type CommandResult,
  dryRunOption,
  filenameOption,
  formatExamples,
  jsonOption,
  type Parent,
  type Runner,
  yesOption,
} from '../command';
import { CommandError, ExitCode } from '../errors';
import { wrapped } from '../layout';
import {
  type ApplyResult,
  type ApplySettings,
  applyRelease,
  readTargets,
  type Target,
  type Targets,
} from '../operations/apply';
import { formatProblems } from '../operations/status';
import type { Session } from '../session';

const TIMEOUT_SECONDS = 900;

interface ApplyOptions {
  readonly timeout?: string;
  readonly force?: boolean;
  readonly checked?: boolean;
  readonly createNamespace?: boolean;
  readonly output?: string;
}

/** Installs or updates releases, including any steps that the change requires. */
export function addApply(parent: Parent, run: Runner): void {
  parent
    .command('apply')
    .summary('Install or change a release')
    .description(
      'Install or change a release: preview, confirm, apply, and wait for the pods. It performs ' +
        'any extra steps, such as a backup before an upgrade, replacing volumes, removing members, draining shards, or ' +
        'restarting all pods for an auth or TLS change. It creates missing passwords and a missing ' +
        'backup PVC, and deletes objects that the release no longer has. New backup settings get a ' +
        'first backup.\n\nThe first apply of an app also creates your own objects in the file, the ' +
        'workloads last. Later ones create only a Secret, PVC or NetworkPolicy that a release needs. ' +
        'They also update a workload whose connection settings change, but none of your other ' +
        'objects, and end with what is left for you to do.\n\nIf it is interrupted, run it again to continue. To undo a change, or to ' +
        'repair a stuck update, apply the previous file. It does not change a release that Argo CD, ' +
        'Flux or Helm manages.',
    )
    .usage('[options] <file>')
    .argument('[file]', 'a release file, manifests from synth or cdk8s, or a directory of either')
    .option('--create-namespace', 'create a missing namespace (not implied by --yes)')
    .option('--checked', 'confirm that you have done the steps that the preview marks "Up to you"')
    .option(
      '--timeout <seconds>',
      `give up after this long without progress (default: ${TIMEOUT_SECONDS})`,
    )
    .option('--force', 'go ahead despite a problem that status shows, or another failed check')
    .addOption(jsonOption())
    .addOption(yesOption())
    .addOption(dryRunOption())
    .addOption(filenameOption())
    .addHelpText(
      'after',
      formatExamples({
        'Install a release, or change it after editing the file': 'apply release.yaml -n shop',
        'Show the changes and their steps': 'apply release.yaml -n shop --dry-run',
        'Apply the output of a cdk8s app in a pipeline': 'apply dist --yes',
      }),
    )
    .action(
      run(async (session, file, options) => {
        const files = [...(file === undefined ? [] : [file]), ...(options.filename ?? [])];
        if (files.length !== 1 || files[0] === '-')
          throw new CommandError(
            'apply needs one file or directory; init writes a release file to start with',
          );
        const targets = await readTargets(files[0], options.force === true, session);
        return applyAll(targets, options, session);
      }),
    );
}

/** Applies the releases one after another, and stops at the first that fails. */
async function applyAll(
  { targets, remaining }: Targets,
  options: ApplyOptions,
  session: Session,
): Promise<CommandResult> {
  const settings = parseSettings(options, session);
  const results: ApplyResult[] = [];
  for (const target of targets) {
    try {
      results.push(await applyRelease(target, settings, session));
    } catch (error) {
      if (!(error instanceof CommandError) || targets.length === 1) throw error;
      const message = `${target.release.title}: ${error.message}`;
      const outcomes = describeOutcomes(targets, results);
      throw new CommandError(`${message}\nReleases: ${outcomes}.`, error.exitCode);
    }
  }
  const toDo = [...remaining, ...results.flatMap((result) => result.remaining)];
  if (toDo.length > 0) settings.print(['\nStill to do:', ...toDo].join('\n- '));
  const hasProblems = results.some(({ problems }) => problems.length > 0);
  return hasProblems ? { json: results, code: ExitCode.NEEDS_ATTENTION } : { json: results };
}

/**
 * Lists each release with its outcome, after one of them has failed. The list ends like
 * `orders in shop failed, sessions in shop skipped`.
 *
 * @param results those of the releases before the one that failed
 */
function describeOutcomes(targets: readonly Target[], results: readonly ApplyResult[]): string {
  const failedIndex = results.length;
  const outcomes = targets.map(({ release }, index) => {
    if (index < failedIndex) return `${release.title} ${results[index].result}`;
    if (index === failedIndex) return `${release.title} failed`;
    return `${release.title} skipped`;
  });
  return outcomes.join(', ');
}

function parseSettings(options: ApplyOptions, { terminal }: Session): ApplySettings {
  const seconds = Number(options.timeout ?? TIMEOUT_SECONDS);
  if (Number.isNaN(seconds) || seconds <= 0)
    throw new CommandError('--timeout must be a number of seconds');
  return {
    timeoutSeconds: seconds,
    force: options.force === true,
    hasDonePrerequisites: options.checked === true,
    createsNamespace: options.createNamespace === true,
    print: (text, problems = []) => {
      // With --output, standard output is for the JSON.
      if (options.output) return terminal.info(text);
      // `formatProblems` does its own wrapping, so that a suggested command stays on one line.
      const { columns } = terminal;
      const ending = formatProblems(problems, columns) || '\n';
      terminal.print(wrapped(text, columns) + ending);
    },
  };
}
