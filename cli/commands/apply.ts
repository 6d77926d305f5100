import { readFileSync } from 'node:fs';
import { type Command, JSON_OPTION, jsonOf, type Options } from '../command';
import { CommandError } from '../errors';
import type { Kubectl } from '../kube/kubectl';
import {
  type ApplyPlan,
  awaitWhole,
  type Context,
  connectionOf,
  PATIENCE,
  planOf,
  StuckError,
} from '../operations/apply';
import { Facts, isOfRelease, type Manifest, releaseOf, summaryOf } from '../operations/diff';
import { manifestsOf } from '../operations/synth';
import type { Session } from '../session';
import { counted, wrapped } from '../terminal';
import { manifestsIn, objectsIn } from './diff';

/** Installs or updates releases, including any steps that the change requires. */
export const apply: Command = {
  name: 'apply',
  summary: 'Install or change a release',
  description:
    'Install or change a release: preview, confirm, apply, and wait for the pods. It performs any extra steps, such as expanding volumes, removing members, or restarting all pods for an auth or TLS change. It creates missing passwords and a missing backup PVC, and deletes objects that the release no longer has.\n\nIf it is interrupted, run it again to continue. It does not change a release that Argo CD, Flux or Helm manages.',
  arguments: { '<file>': 'a release file, or manifests from synth or cdk8s' },
  options: {
    '--create-namespace': 'create a missing namespace (not implied by --yes)',
    '--checked':
      'confirm that you have done the manual steps that must come first, marked "Up to you" in the preview',
    '--timeout <seconds>': `give up after this long without progress (default: ${PATIENCE})`,
    '--force':
      'apply even if a member is down or has a failing disk, users share a password, there are too few nodes, or a StorageClass, Secret or PVC that you must create is missing',
    ...JSON_OPTION,
  },
  changes: true,
  examples: {
    'Install a release, or change it after editing the file': 'apply release.yaml -n shop',
    'Show the changes and their steps': 'apply release.yaml -n shop --dry-run',
    'Apply the output of a cdk8s app in a pipeline': 'apply dist/redis.k8s.yaml --yes',
  },
  run: async ([file], options, session) => {
    const { terminal, kubectl } = session;
    const seconds = Number(options.timeout ?? PATIENCE);
    if (!(seconds > 0)) throw new CommandError('--timeout must be a number of seconds');
    const force = options.force === true;
    const manifests = await manifestsToApply(file, session);
    const sets = manifests.filter(({ kind }) => kind === 'StatefulSet');
    if (sets.length === 0) throw new CommandError(`${file} contains no release StatefulSet`);

    const results: Awaited<ReturnType<typeof applyRelease>>[] = [];
    for (const set of sets) {
      const release = new Facts(set, manifests);
      // Monitoring objects can be in a different namespace from their release.
      const isElsewhere = (each: Manifest) =>
        releaseOf(each) === release.name &&
        !sets.some((other) => new Facts(other, [each]).objects.length > 0);
      const own = manifests.filter((each) => release.objects.includes(each) || isElsewhere(each));
      const context = { terminal, kubectl: kubectl.in(release.namespace), release, seconds, force };
      try {
        results.push(await applyRelease(context, own, options, session));
      } catch (error) {
        if (!(error instanceof CommandError) || sets.length === 1) throw error;
        const states = sets.map(({ metadata }, index) => {
          const state = results[index]?.result ?? (index > results.length ? 'skipped' : 'failed');
          return `${metadata.name} ${state}`;
        });
        const message = error.message.replace('nothing was', `${release.name} was not`);
        throw new CommandError(`${message}\nReleases: ${states.join(', ')}.`, error.exitCode);
      }
    }
    return options.output ? { output: jsonOf(results) } : {};
  },
};

async function manifestsToApply(file: string, { kubectl, terminal }: Session): Promise<Manifest[]> {
  if (file === '-') throw new CommandError('apply needs a file, not standard input');
  const source = readFileSync(file, 'utf8');
  const text = /^apiVersion:|^\s*"apiVersion":/m.test(source) ? source : manifestsOf([file], '.');
  const manifests = manifestsIn(file, (await kubectl.target()).namespace, text);
  const others = objectsIn(file, text).filter((each) => each && !isOfRelease(each));
  if (others.length > 0)
    terminal.info(
      `Skipping ${counted(others.length, 'object')} in ${file}: this command installs only Redis. Use kubectl apply for the rest.`,
    );
  await checkPolicies(kubectl, manifests, others);
  const { namespace } = kubectl.flags;
  const misplaced = manifests.find(
    ({ kind, metadata }) => kind === 'StatefulSet' && namespace && metadata.namespace !== namespace,
  );
  if (misplaced)
    throw new CommandError(
      `${file} sets the namespace ${misplaced.metadata.namespace}, but --namespace is ${namespace}`,
    );
  return manifests;
}

/** A release without its own NetworkPolicy may rely on one of the objects that are skipped. */
async function checkPolicies(kubectl: Kubectl, manifests: Manifest[], skipped: Manifest[]) {
  const unprotected = manifests
    .filter(({ kind }) => kind === 'StatefulSet')
    .map((set) => new Facts(set, manifests))
    .filter((release) => !release.object('NetworkPolicy'));
  for (const { name, namespace } of unprotected)
    for (const { kind, metadata } of skipped) {
      if (kind !== 'NetworkPolicy' || (metadata.namespace ?? namespace) !== namespace) continue;
      const found = await kubectl
        .in(namespace)
        .get('networkpolicies.networking.k8s.io', metadata.name);
      if (found && !isOfRelease(found)) continue;
      throw new CommandError(
        `${name} has no NetworkPolicy, and apply skips your NetworkPolicy ${metadata.name}; create it with kubectl first`,
        2,
      );
    }
}

async function applyRelease(
  context: Context,
  manifests: readonly Manifest[],
  options: Options,
  session: Session,
) {
  const { terminal, release } = context;
  const { name, namespace } = release;
  const say = (text: string) =>
    options.output ? terminal.info(text) : terminal.print(`${wrapped(text, terminal.columns)}\n`);
  // A user who is prompted sees the namespace in the plan, and so would notice a typo.
  const mayCreate = options.createNamespace === true || (terminal.isInteractive && !session.yes);
  const plan = await terminal.step(`Comparing ${name} with the cluster`, () =>
    planOf(context, manifests, mayCreate),
  );
  const { changes, isInstall, tasks, keptClaims = [] } = plan;
  const ended = (result: string) => ({
    name,
    namespace,
    result,
    steps: tasks.map(({ text }) => text),
  });
  if (changes.plans[0]?.verdict === 'impossible') {
    say(summaryOf(changes));
    throw new CommandError(`this change to ${name} can't be done; nothing was changed`, 2);
  }
  if (tasks.length === 0) {
    say(`${name} in ${namespace} is up to date.`);
    return ended('unchanged');
  }

  say(textOf(plan));
  const steps = changes.plans[0]?.steps.map(({ id }) => id) ?? [];
  const replacesOnlyPod = changes.pods.some(({ what }) => what === `replaced: ${name}-0`);
  if (steps.includes('restart-all') || replacesOnlyPod)
    terminal.warn(`this change causes downtime: all pods of ${name} restart at once.`);
  if (tasks.some((task) => task.isPrerequisite) && !options.checked && !session.dryRun) {
    const question = 'Have you done the "Up to you" steps that must come first?';
    if (session.yes || !terminal.isInteractive || !(await terminal.agrees(question)))
      throw new CommandError(
        'nothing was changed; do the "Up to you" steps, then add --checked',
        2,
      );
  }
  if (!(await session.confirm(`${isInstall ? 'Install' : 'Change'} ${name}`, { namespace })))
    return ended('dry run');
  // The user may have taken a while to answer, and an earlier rollout may have moved on meanwhile.
  if (!session.yes && !isInstall) {
    const latest = await terminal.step(`Checking ${name} again`, () =>
      planOf(context, manifests, mayCreate),
    );
    const [shown, due] = [plan, latest].map((each) => each.tasks.map(({ text }) => text).join());
    if (shown !== due)
      throw new CommandError(
        `${name} now needs different steps, so nothing was changed; run this command again`,
        2,
      );
  }
  try {
    for (const { text, run } of tasks) await (run ? run() : terminal.info(`Up to you: ${text}`));
  } catch (error) {
    if (!(error instanceof StuckError)) throw error;
    const wayBack = isInstall
      ? 'To abort, run uninstall.'
      : 'To roll back, apply the previous file.';
    const advice = `To continue, fix the cause and run this command again. ${wayBack}`;
    throw new CommandError(`${error.message}\n${advice}`);
  }
  // Sentinels may not have discovered every ready pod yet, and the next command may need them to.
  if (!release.follows && release.statefulSet.spec?.replicas > 0 && (await mayExec(context))) {
    const { problems } = await terminal.step('Checking replication', () => awaitWhole(context));
    for (const { what } of problems) terminal.warn(`${what}.`);
  }
  say(`${name} in ${namespace} is ready.`);
  if (keptClaims.length > 0)
    say(`The PVCs of the removed members are kept: ${keptClaims.join(', ')}.`);
  if (!release.follows && (isInstall || steps.includes('update-clients')))
    say(`Clients connect with:\n${connectionOf(release)}`);
  return ended(isInstall ? 'installed' : 'changed');
}

const mayExec = ({ kubectl }: Context) =>
  kubectl.run(['auth', 'can-i', 'create', 'pods', '--subresource=exec']).then(Boolean, () => false);

function textOf({ changes, tasks }: ApplyPlan): string {
  const steps = tasks.map(({ text, run }, index) =>
    wrapped(`${run ? '' : 'Up to you: '}${text}`, 80, '     ').replace(
      /^ {5}/,
      `${index + 1}. `.padStart(5),
    ),
  );
  return [summaryOf(changes), ['Steps:', ...steps, ''].join('\n')].filter(Boolean).join('\n\n');
}
