// Checks that the members can get the new volumes that a plan gives them.

import { NeedsAttentionError } from '../../errors';
import { type Claim, ignoreFailure } from '../../kube';
import { requestedSize } from '../../release';
import type { Group } from './observation';
import type { Context } from './task';

/** @throws CommandError if a PVC can be neither expanded nor replaced */
export async function checkVolumes(group: Group): Promise<void> {
  const { context, state } = group;
  const claim = state.toReplace.at(0)?.claim;
  if (!state.isMove && claim) await checkReplaceable(context, claim);
  if (state.isMove && !context.force) await checkProvisioner(group);
}

/** Without one, a new PVC gets a volume only if someone has prepared it. */
async function hasProvisioner({ kubectl }: Context, className = ''): Promise<boolean> {
  if (className === '') return false;
  const storageClass = await kubectl
    .get('storageclasses', className)
    .catch(ignoreFailure('forbidden'));
  return storageClass?.provisioner !== 'kubernetes.io/no-provisioner';
}

async function checkProvisioner({ context, claims }: Group): Promise<void> {
  const className =
    context.release.claimTemplate?.spec?.storageClassName ?? claims.at(0)?.spec.storageClassName;
  // Before the first PVC, nothing names the default class.
  if (className === undefined || (await hasProvisioner(context, className))) return;
  throw new NeedsAttentionError(
    `the StorageClass "${className}" provisions no volumes; prepare a PersistentVolume for each ` +
      'member, and then add --force',
  );
}

async function checkReplaceable(context: Context, claim: Claim): Promise<void> {
  const { release } = context;
  const refusal = (obstacle: string) =>
    new NeedsAttentionError(
      `${claim.metadata.name} cannot be expanded, and ${obstacle}; keep the storage size at ` +
        `${requestedSize(claim)}, or copy the data to a second release`,
    );
  if (release.members === 1) throw refusal('has the only copy of the data');
  if (release.descriptor.migratesFrom)
    throw refusal('belongs to a migration, which has no master to copy from');
  if (!(await hasProvisioner(context, claim.spec.storageClassName)))
    throw refusal('has no provisioner that could replace it');
}
