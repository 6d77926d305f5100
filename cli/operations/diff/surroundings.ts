// What a release needs from its cluster. Where `apply` refuses, `diff` only warns: another tool may be
// about to create an object or a node, and another account may run the steps.

import {
  type Changes,
  checkCapacity,
  checkKeptClaims,
  checkPermissions,
  describeKeptClaims,
  type Finding,
  type GroupOnCluster,
  listActions,
  listChangedWorkloads,
  listCreatedObjects,
  listGeneratedKeys,
  listKeptClaims,
  readSurroundingSteps,
  type Step,
  type Surroundings,
  toFindings,
  toGroup,
} from '../../changes';
import { guide } from '../../command-lines';
import { CommandError } from '../../errors';
import {
  findByFullName,
  ignoreFailure,
  isSameRelease,
  type Kubectl,
  KubectlError,
  type KubeObject,
} from '../../kube';
import { describeMissingObject, findMissingForChange, type RenderedRelease } from '../../release';

/** What `diff` has read for all releases of its input. */
interface Cluster {
  readonly before: readonly KubeObject[];
  /** Empty if the user may not list pods. */
  readonly groups: readonly GroupOnCluster[];
  readonly changes: Changes;
  readonly newNamespaces: readonly string[];
}

export async function inspectSurroundings(
  anywhere: Kubectl,
  surroundings: Surroundings,
  { before, groups, changes, newNamespaces }: Cluster,
): Promise<{ steps: Step[]; findings: Finding[]; note: string }> {
  const { release, plan, others } = surroundings;
  const kubectl = anywhere.in(release.namespace);
  const ownGroups = groups.filter((group) => group.release.title === release.title);
  const installed = before.filter(
    (object) =>
      isSameRelease(object, release.statefulSet) || findByFullName(release.objects, object),
  );
  const running = ownGroups.at(0)?.objects ?? [];
  const steps = await readSurroundingSteps(kubectl, surroundings, [...installed, ...running]);
  const provided = [...others, ...listCreatedObjects(steps)];
  const warnings = await findMissingObjectRisks(
    kubectl,
    { release, plan, others: provided },
    changes,
  );

  const keptClaims = listKeptClaims(release, plan, running);
  warnings.push(...(await describeRefusal(release, checkKeptClaims(release, keptClaims))));
  if (ownGroups.length > 0) {
    const observed = ownGroups.map((group) => toGroup(group, changes));
    warnings.push(...(await describeRefusal(release, checkCapacity(kubectl, observed))));
  }
  const preparations = steps.filter(({ phase }) => phase === 'prepare');
  const isInNewNamespace = newNamespaces.includes(String(release.namespace));
  // A namespace that does not exist grants nothing yet.
  if (!isInNewNamespace) {
    // If a plain apply is enough, its dry run has tried the permissions.
    const needed = [...(plan?.verdict === 'steps' ? plan.steps : []), ...preparations];
    warnings.push(...(await describeRefusal(release, checkPermissions(kubectl, needed))));
  }
  const findings = toFindings('warning', warnings, plan);
  if (preparations.length > 0 || isInNewNamespace) findings.push({ kind: 'steps', plan });
  return { steps, findings, note: describeKeptClaims(release, keptClaims) };
}

/** Empty if the check passes. */
async function describeRefusal(
  { title }: RenderedRelease,
  check: Promise<void>,
): Promise<string[]> {
  try {
    await check.catch(ignoreFailure('forbidden'));
    return [];
  } catch (error) {
    if (!(error instanceof CommandError) || error instanceof KubectlError) throw error;
    return [`\`apply\` would refuse ${title}, because ${error.message}.`];
  }
}

async function findMissingObjectRisks(
  kubectl: Kubectl,
  { release, plan, others }: Surroundings,
  changes: Changes,
): Promise<string[]> {
  // Only an install may count on generated passwords. In a running release, a new password in place
  // of a deleted one would lock out the next pod, so only the keys that the steps create count.
  const secretKeys = plan
    ? listActions(plan.steps, 'password').map(({ key }) => key)
    : listGeneratedKeys(release);
  const missing = await findMissingForChange(kubectl, listChangedWorkloads(changes, release), {
    objects: [...release.objects, ...others],
    secretKeys,
  });
  return missing.map(
    (object) =>
      `For ${release.title}, ${describeMissingObject(object)}. Correct the name, or create it ` +
      `first: see ${guide('troubleshooting/an-object-is-missing')}.`,
  );
}
