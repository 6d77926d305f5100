// Performs the steps of a plan (changes/schedule.ts).

import {
  describeStep,
  HOLD_ANNOTATION,
  MOVE_ANNOTATION,
  readInstalled,
  type Step,
} from '../../changes';
import { CommandError, NeedsAttentionError } from '../../errors';
import { type KubeObject, SERVER_SIDE, writeManifests } from '../../kube';
import { findRelease, waitUntilAvailable } from '../../release';
import type { Progress, Terminal } from '../../terminal';
import type { Action } from '../../topology';
import { takeBackup } from '../backup';
import { applyOwnObjects, waitForOldPods } from './clients';
import type { Context } from './context';
import { deleteUnlessInUse } from './leftovers';
import { hasMaster, makeMaster } from './members';
import { watchPending, watchRollout } from './rollout';
import { addPassword } from './secrets';
import { replaceVolumes } from './volume-replacement';

/** @throws CommandError at the first step that fails */
export async function performSteps(
  context: Context,
  steps: readonly Step[],
  manifests: readonly KubeObject[],
  terminal: Terminal,
): Promise<void> {
  const isHeld = steps.some(({ holdsRollout }) => holdsRollout);
  const applied = isHeld ? manifests.map(holdRollout) : manifests;

  async function performStep(step: Step, progress: Progress): Promise<unknown> {
    // With a master of its own, the release has already ended its migration.
    if (step.endsMigration && (await hasMaster(context))) return undefined;
    let result: unknown;
    for (const action of step.actions) result = await perform(context, action, applied, progress);
    if (step.holdsRollout) await applyManifests(context, manifests);
    return result;
  }

  for (const step of steps) {
    if (step.isManual) {
      terminal.info(describeStep(step));
      continue;
    }
    try {
      const title = step.title ?? step.text;
      const result = await terminal.step(title, (progress) => performStep(step, progress));
      if (step.describeResult) terminal.info(step.describeResult(result));
    } catch (error) {
      if (step.describeFailure === undefined || !(error instanceof CommandError)) throw error;
      throw new FailedCheckError(step.describeFailure(error.message));
    }
  }
}

/** The change itself has succeeded, so nobody needs to go back. */
export class FailedCheckError extends NeedsAttentionError {}

/** With the strategy `OnDelete`, a pod gets the new template only when it is deleted. */
function holdRollout(object: KubeObject): KubeObject {
  if (object.kind !== 'StatefulSet') return object;
  const spec = { ...object.spec, updateStrategy: { type: 'OnDelete' } };
  return annotate({ ...object, spec }, HOLD_ANNOTATION, 'true');
}

function markMove(object: KubeObject, groups: readonly string[] = []): KubeObject {
  if (object.kind !== 'StatefulSet' || !groups.includes(object.metadata.name)) return object;
  // With a new value, the controller tries again now, if a quota has made it back off.
  return annotate(object, MOVE_ANNOTATION, new Date().toISOString());
}

function annotate(object: KubeObject, key: string, value: string): KubeObject {
  const annotations = { ...object.metadata.annotations, [key]: value };
  return { ...object, metadata: { ...object.metadata, annotations } };
}

async function applyManifests({ kubectl }: Context, manifests: readonly KubeObject[]) {
  // Monitoring objects can be in other namespaces.
  const anywhere = kubectl.in(undefined);
  await writeManifests(anywhere, await readInstalled(anywhere, manifests), manifests);
}

async function createMissing({ kubectl }: Context, object: KubeObject): Promise<void> {
  const existing = await kubectl.send([object], 'get', '--ignore-not-found');
  if (existing.length > 0) return;
  await kubectl.run(['create', '--filename=-'], { input: JSON.stringify(object) });
}

function perform(
  context: Context,
  action: Action,
  manifests: readonly KubeObject[],
  progress: Progress,
): Promise<unknown> {
  const { kubectl, release, timeoutSeconds } = context;
  switch (action.kind) {
    case 'kubectl':
      return kubectl
        .in(action.namespace ?? release.namespace)
        .run(action.args, { seconds: timeoutSeconds });
    case 'apply': {
      const marked = manifests.map((object) => markMove(object, action.movingGroups));
      if (action.serverSide) return kubectl.in(undefined).apply(marked, ...SERVER_SIDE);
      return applyManifests(context, marked);
    }
    case 'create':
      return createMissing(context, action.object);
    case 'apply-own':
      return applyOwnObjects(kubectl, action.objects);
    case 'old-pods':
      return waitForOldPods(context, action.workload, action.consequence);
    case 'available':
      return waitUntilAvailable(kubectl, release.name);
    case 'rollout':
      return watchRollout(context, progress);
    case 'wait':
      return watchPending(context, () => action.readPending(kubectl), progress);
    case 'backup':
      return findRelease(kubectl, action.release)
        .then((installed) => takeBackup(installed, progress))
        .then(({ backup }) => backup.id);
    case 'switchover':
      return makeMaster(context, { to: action.pods[0], acceptsLongPause: context.force });
    case 'replace-volumes': {
      const [group] = release.groups.filter(({ group }) => group === action.group);
      return replaceVolumes({ ...context, release: group }, action.volumes, progress);
    }
    case 'password':
      return addPassword(context, action);
    case 'prune':
      return deleteUnlessInUse(context, action.configMaps);
  }
}
