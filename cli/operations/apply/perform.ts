// Turns the steps of a plan (changes/schedule.ts) into tasks, by performing their actions.

import { MOVE_ANNOTATION, readInstalled, type Step } from '../../changes';
import { guide } from '../../command-lines';
import { type KubeObject, SERVER_SIDE, writeManifests } from '../../kube';
import { findRelease, waitUntilAvailable } from '../../release';
import type { Progress } from '../../terminal';
import type { Action } from '../../topology';
import { takeBackup } from '../backup';
import { applyOwnObjects, waitForOldPods } from './clients';
import { deleteUnlessInUse } from './leftovers';
import { hasMaster, makeMaster } from './members';
import { watchPending, watchRollout } from './rollout';
import { addPassword } from './secrets';
import type { Context, Task } from './task';
import { replaceVolumes } from './volume-replacement';

export function toTasks(
  context: Context,
  steps: readonly Step[],
  manifests: readonly KubeObject[],
): Task[] {
  const isHeld = steps.some(({ holdsRollout }) => holdsRollout);
  const applied = isHeld ? manifests.map(holdRollout) : manifests;
  return steps.map((step): Task => {
    const { text, title, needs, isRoutine, phase } = step;
    if (step.isManual) return { text, isPrerequisite: phase === 'prepare' };
    const run = async (progress: Progress) => {
      // With a master of its own, the release has already ended its migration.
      if (step.endsMigration && (await hasMaster(context))) return undefined;
      let result: unknown;
      for (const action of step.actions) result = await perform(context, action, applied, progress);
      if (step.holdsRollout) await applyManifests(context, manifests);
      return result;
    };
    const describeResult = step.id === 'upgrade-backup' ? describeWayBack : undefined;
    return { text, title, needs, isRoutine, run, describeResult };
  });
}

/** The backup Job itself spares the last backup of the old engine: see `prune` in upload.sh. */
const describeWayBack = (backupId: unknown): string =>
  `The way back to the old engine is the backup ${backupId}: ` +
  guide('operate/roll-back-an-upgrade');

/** With the strategy `OnDelete`, a pod gets the new template only when it is deleted. */
function holdRollout(object: KubeObject): KubeObject {
  if (object.kind !== 'StatefulSet') return object;
  return { ...object, spec: { ...object.spec, updateStrategy: { type: 'OnDelete' } } };
}

function markMove(object: KubeObject, groups: readonly string[] = []): KubeObject {
  if (object.kind !== 'StatefulSet' || !groups.includes(object.metadata.name)) return object;
  // With a new value, the controller tries again now, if a quota has made it back off.
  const annotations = {
    ...object.metadata.annotations,
    [MOVE_ANNOTATION]: new Date().toISOString(),
  };
  return { ...object, metadata: { ...object.metadata, annotations } };
}

async function applyManifests({ kubectl }: Context, manifests: readonly KubeObject[]) {
  // Monitoring objects can be in other namespaces.
  const anywhere = kubectl.in(undefined);
  await writeManifests(anywhere, await readInstalled(anywhere, manifests), manifests);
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
      return addPassword(context, action.key, action.sameAs);
    case 'prune':
      return deleteUnlessInUse(context, action.configMaps);
  }
}
