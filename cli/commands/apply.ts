import { type Command, formatJson, JSON_OPTION, type Options } from '../command';
import { CommandError } from '../errors';
import { readInput } from '../files';
import type { KubeObject } from '../kube';
import {
  type ApplyPlan,
  type Context,
  canCheckHealth,
  planApply,
  StuckError,
  splitByRelease,
  waitUntilHealthy,
} from '../operations/apply';
import { formatSummary, numberedStep, parseManifests } from '../operations/diff';
import { renderReleaseFiles } from '../operations/synth';
import type { Session } from '../session';
import { counted, wrapped } from '../terminal';
import { selectTopology } from '../topology';

const TIMEOUT_SECONDS = 900;

/** Installs or updates releases, including any steps that the change requires. */
export const apply: Command = {
  name: 'apply',
  summary: 'Install or change a release',
  description:
    'Install or change a release: preview, confirm, apply, and wait for the pods. It performs ' +
    'any extra steps, such as expanding volumes, removing members, or restarting all pods for ' +
    'an auth or TLS change. It creates missing passwords and a missing backup PVC, and deletes ' +
    'objects that the release no longer has.\n\nIf it is interrupted, run it again to ' +
    'continue. It does not change a release that Argo CD, Flux or Helm manages.',
  arguments: { '<file>': 'a release file, or manifests from synth or cdk8s' },
  options: {
    '--create-namespace': 'create a missing namespace (not implied by --yes)',
    '--checked':
      'confirm that you have done the manual steps that must come first, marked "Up to you" in ' +
      'the preview',
    '--timeout <seconds>': `give up after this long without progress (default: ${TIMEOUT_SECONDS})`,
    '--force':
      'apply even if a member is down or has a failing disk, users share a password, there are ' +
      'too few nodes, or a StorageClass, Secret or PVC that you must create is missing',
    ...JSON_OPTION,
  },
  changes: true,
  examples: {
    'Install a release, or change it after editing the file': 'apply release.yaml -n shop',
    'Show the changes and their steps': 'apply release.yaml -n shop --dry-run',
    'Apply the output of a cdk8s app in a pipeline': 'apply dist/redis.k8s.yaml --yes',
  },
  run: async ([file], options, session) => {
    const seconds = Number(options.timeout ?? TIMEOUT_SECONDS);
    if (!(seconds > 0)) throw new CommandError('--timeout must be a number of seconds');
    const releases = await readFile(file, session);

    const results: Awaited<ReturnType<typeof applyRelease>>[] = [];
    for (const { release, manifests } of releases) {
      const kubectl = session.kubectl.in(release.namespace);
      const context = { kubectl, release, seconds, force: options.force === true };
      try {
        results.push(await applyRelease(context, manifests, options, session));
      } catch (error) {
        if (!(error instanceof CommandError) || releases.length === 1) throw error;
        const states = releases.map((each, index) => {
          const state = results[index]?.result ?? (index > results.length ? 'skipped' : 'failed');
          return `${each.release.name} ${state}`;
        });
        const message = `in ${release.name}: ${error.message}\nReleases: ${states.join(', ')}.`;
        throw new CommandError(message, error.exitCode);
      }
    }
    return options.output ? { output: formatJson(results) } : {};
  },
};

async function readFile(file: string, { kubectl, terminal }: Session) {
  if (file === '-') throw new CommandError('apply needs a file, not standard input');
  const source = readInput(file);
  const text = /^apiVersion:|^\s*"apiVersion":/m.test(source)
    ? source
    : renderReleaseFiles([file], '.');
  const { manifests, others } = parseManifests(file, text, (await kubectl.target()).namespace);
  if (others.length > 0)
    terminal.info(
      `Skipping ${counted(others.length, 'object')} in ${file}: this command installs only ` +
        'Redis. Use kubectl apply for the rest.',
    );
  const releases = await splitByRelease(kubectl, manifests, others);
  if (releases.length === 0) throw new CommandError(`${file} contains no release StatefulSet`);
  return releases;
}

/** Shows the plan for a release, asks for confirmation, and shows the progress of its tasks. */
async function applyRelease(
  context: Context,
  manifests: readonly KubeObject[],
  options: Options,
  session: Session,
) {
  const { terminal } = session;
  const { name, namespace, descriptor } = context.release;
  const say = (text: string) =>
    options.output ? terminal.info(text) : terminal.print(`${wrapped(text, terminal.columns)}\n`);
  const mayAsk = terminal.isInteractive && !session.yes;
  // A user who is prompted sees the namespace in the plan, and so would notice a typo.
  const makePlan = () => planApply(context, manifests, options.createNamespace === true || mayAsk);
  const plan = await terminal.step(`Comparing ${name} with the cluster`, makePlan);
  const { changes, tasks, keptClaims } = plan;
  const [change] = changes.plans;
  const listTasks = (each: ApplyPlan) => each.tasks.map(({ text }) => text);
  const outcome = (result: string) => ({ name, namespace, result, steps: listTasks(plan) });
  if (change?.verdict === 'impossible') {
    say(formatSummary(changes));
    throw new CommandError(`this change to ${name} can't be done; nothing was changed`, 2);
  }
  if (tasks.length === 0) {
    say(`${name} in ${namespace} is up to date.`);
    return outcome('unchanged');
  }

  say(formatPlan(plan));
  const steps = change?.steps.map(({ id }) => id) ?? [];
  if (steps.includes('restart-all') || changes.pods.some(({ replaces }) => replaces?.length === 1))
    terminal.warn(`this change causes downtime: all pods of ${name} restart at once.`);
  if (tasks.some((task) => task.isPrerequisite) && !options.checked && !session.dryRun) {
    const question = 'Have you done the "Up to you" steps that must come first?';
    if (!(mayAsk && (await terminal.agrees(question))))
      throw new CommandError(
        'nothing was changed; do the "Up to you" steps, then add --checked',
        2,
      );
  }
  if (!(await session.confirm(`${change ? 'Change' : 'Install'} ${name}`, { namespace })))
    return outcome('dry run');
  // The user may have taken a while to answer, and an earlier rollout may have moved on meanwhile.
  if (!session.yes && change) {
    const latest = await terminal.step(`Checking ${name} again`, makePlan);
    if (listTasks(latest).join() !== listTasks(plan).join())
      throw new CommandError(
        `${name} now needs different steps, so nothing was changed; run this command again`,
        2,
      );
  }
  try {
    for (const { text, title = text, run } of tasks)
      await (run ? terminal.step(title, run) : terminal.info(`Up to you: ${text}`));
  } catch (error) {
    if (!(error instanceof StuckError)) throw error;
    const wayBack = change ? 'To roll back, apply the previous file.' : 'To abort, run uninstall.';
    const advice = `To continue, fix the cause and run this command again. ${wayBack}`;
    throw new CommandError(`${error.message}\n${advice}`);
  }
  // A ready pod may not be eligible for a failover yet, and the next command may need it to be.
  if (await canCheckHealth(context)) {
    const { problems } = await terminal.step('Checking replication', () =>
      waitUntilHealthy(context),
    );
    for (const { what } of problems) terminal.warn(`${what}.`);
  }
  say(`${name} in ${namespace} is ready.`);
  if (keptClaims) say(`The PVCs of the removed members are kept: ${keptClaims}.`);
  if (!descriptor.source && (!change || steps.includes('update-clients'))) {
    const lines = selectTopology(descriptor)
      .describeConnection(context.release)
      .map(([title, text]) => `  ${`${title}:`.padEnd(14)}${text}`);
    say(['Clients connect with:', ...lines].join('\n'));
  }
  return outcome(change ? 'changed' : 'installed');
}

function formatPlan({ changes, tasks }: ApplyPlan): string {
  const steps = tasks.map(({ text, run }) => (run ? text : `Up to you: ${text}`)).map(numberedStep);
  return `${formatSummary(changes)}\n\nSteps:\n${steps.join('\n')}\n`.trimStart();
}
