// Fails synth if a release and anything else in the app would overwrite each other: on the cluster,
// or already in the output directory.

import { ApiObject, App, Chart, YamlOutputType } from 'cdk8s';
import type { IConstruct } from 'constructs';
import { type Refusal, refusalText } from '../refusal';
import { VersionedConfigMap } from './config-map';

interface NamespacedName {
  readonly name: string;
  readonly namespace: string | undefined;
}

/** The use of a name by a Kubernetes object, or by a release, whose labels contain its name. */
interface NameUse extends NamespacedName {
  readonly kind: string;
  /** Undefined for a release. */
  readonly apiGroup?: string;
  readonly construct: IConstruct;
  /** The release that the construct is, or is part of. */
  readonly release: IConstruct | undefined;
}

const releases = new WeakMap<IConstruct, NamespacedName>();
const validatedApps = new WeakSet<IConstruct>();

/**
 * Has synth check a release for conflicts. Its constructor cannot: the app may add the other object
 * later, or remove ours to replace it.
 */
export function checkConflictsAtSynth(release: IConstruct, identity: NamespacedName): void {
  releases.set(release, identity);
  // One validation for all releases, because cdk8s validates the whole app for each chart.
  const { root } = release.node;
  if (validatedApps.has(root)) return;
  validatedApps.add(root);
  root.node.addValidation({ validate: () => findConflicts(root).map(refusalText) });
}

/** Whether a construct is a release or inside one. */
export function isPartOfRelease(construct: IConstruct): boolean {
  return findRelease(construct) !== undefined;
}

/** A release without a namespace goes wherever kubectl puts it, so it may meet any other. */
export function mayShareNamespace(left: string | undefined, right: string | undefined): boolean {
  return left === undefined || right === undefined || left === right;
}

function findRelease(construct: IConstruct): IConstruct | undefined {
  return construct.node.scopes.find((scope) => releases.has(scope));
}

/** Reports only the first conflict of each release, because one rename usually ends them all. */
function findConflicts(root: IConstruct): Refusal[] {
  const usesByName = new Map<string, NameUse[]>();
  const conflicts = new Map<IConstruct, Refusal>();
  for (const use of listNameUses(root)) {
    const key = `${use.kind} ${use.name}`;
    const earlierUses = usesByName.get(key) ?? [];
    for (const earlier of earlierUses) {
      const release = use.release ?? earlier.release;
      if (release === undefined || conflicts.has(release)) continue;
      const conflict = findNameConflict(earlier, use) ?? findFileConflict(earlier, use);
      if (conflict) conflicts.set(release, conflict);
    }
    usesByName.set(key, [...earlierUses, use]);
  }
  return [...conflicts.values()];
}

/** Each release comes before its objects. */
function listNameUses(root: IConstruct): NameUse[] {
  const uses: NameUse[] = [];
  for (const construct of root.node.findAll()) {
    const identity = releases.get(construct);
    if (identity) {
      const { name, namespace } = identity;
      uses.push({ kind: 'release', name, namespace, construct, release: construct });
    }
    // Such a ConfigMap's name is slow to compute, and can repeat only if the release's name does.
    // Avoid instanceof, which cdk8s makes true for every ApiObject.
    if (!ApiObject.isApiObject(construct) || construct.constructor === VersionedConfigMap) continue;
    const { kind, apiGroup, name, metadata } = construct as ApiObject;
    const release = findRelease(construct);
    uses.push({ kind, apiGroup, name, namespace: metadata.namespace, construct, release });
  }
  return uses;
}

/** Whether two uses of one kind and name are, or may be, the same thing on the cluster. */
function findNameConflict(earlier: NameUse, later: NameUse): Refusal | undefined {
  if (earlier.apiGroup !== later.apiGroup) return undefined;
  const another = `there is another ${later.kind} ${later.name}`;
  const common = {
    prop: 'name',
    got: [earlier.construct.node.path, later.construct.node.path],
    allowed: 'unique names per kind and namespace',
  };
  if (earlier.namespace === later.namespace)
    return {
      ...common,
      reason: `${another} in this namespace, and one would overwrite the other`,
      fix: 'give one of them another name or namespace, or its own App for another cluster',
    };
  const areBothReleases = earlier.release !== undefined && later.release !== undefined;
  if (!areBothReleases || !mayShareNamespace(earlier.namespace, later.namespace)) return undefined;
  const namespace = earlier.namespace ?? later.namespace;
  return {
    ...common,
    reason:
      `${another}, and one of the two has no namespace, so it would overwrite the other if it ` +
      `is applied in ${namespace}`,
    fix: 'give both a namespace, or one of them another name',
  };
}

/** With a file for each object, cdk8s names it after the kind and the name, in any namespace. */
function findFileConflict(earlier: NameUse, later: NameUse): Refusal | undefined {
  if (releases.has(later.construct)) return undefined;
  const { yamlOutputType, outputFileExtension } = App.of(later.construct);
  const isSameChart = Chart.of(earlier.construct) === Chart.of(later.construct);
  const isSameFolder =
    yamlOutputType === YamlOutputType.FILE_PER_RESOURCE ||
    (yamlOutputType === YamlOutputType.FOLDER_PER_CHART_FILE_PER_RESOURCE && isSameChart);
  if (!isSameFolder) return undefined;
  return {
    prop: 'name',
    reason:
      `cdk8s would write two objects to ${later.kind}.${later.name}${outputFileExtension}, and ` +
      'keep only one',
    got: [earlier.construct.node.path, later.construct.node.path],
    allowed: 'unique names per kind and output folder, even across namespaces',
    fix:
      'give one of them another name, or give each its own Chart and use ' +
      'YamlOutputType.FOLDER_PER_CHART_FILE_PER_RESOURCE',
  };
}
