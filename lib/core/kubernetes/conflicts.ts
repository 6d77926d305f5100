// Fails synth if a release and something else in the app have the same name, so that one would
// overwrite the other, either on the cluster or in the output directory.

import { ApiObject, App, Chart, YamlOutputType } from 'cdk8s';
import type { IConstruct } from 'constructs';
import type { Refusal } from '../refusal';
import { addAppCheck } from './app-check';
import { VersionedConfigMap } from './config-map';

interface NamespacedName {
  readonly name: string;
  readonly namespace: string | undefined;
}

/**
 * A name, and the construct that uses it: a Kubernetes object or a whole release. The names of
 * releases must be unique too, because their label selectors contain them.
 */
interface NameUse extends NamespacedName {
  /** The object's kind, or `release`. */
  readonly kind: string;
  /** Undefined for a release. */
  readonly apiGroup?: string;
  readonly construct: IConstruct;
  /** The release that the construct is, or is part of. */
  readonly release: IConstruct | undefined;
}

/** The name and namespace of each release construct. */
const releases = new WeakMap<IConstruct, NamespacedName>();

/**
 * Registers a release to be checked for conflicts at synth. Checking in the release's constructor
 * would be too early: the app may still add a conflicting object, or remove ours to replace it.
 */
export function checkConflictsAtSynth(release: IConstruct, identity: NamespacedName): void {
  releases.set(release, identity);
  addAppCheck(release, findConflicts);
}

function findConflicts(root: IConstruct): Refusal[] {
  return [...new NameIndex().add(root).values()];
}

/** Whether a construct is a release or inside one. */
export function isPartOfRelease(construct: IConstruct): boolean {
  return construct.node.scopes.some((scope) => releases.has(scope));
}

/** The names of the releases and objects of one app. */
export class NameIndex {
  private readonly usesByName = new Map<string, NameUse[]>();

  /**
   * Adds everything in a scope, and returns the conflicts that this causes, by release. Reports
   * only the first of each release, because one rename usually fixes them all.
   */
  public add(scope: IConstruct): Map<IConstruct, Refusal> {
    const conflicts = new Map<IConstruct, Refusal>();
    for (const use of listNameUses(scope)) {
      const key = `${use.kind} ${use.name}`;
      const earlierUses = this.usesByName.get(key) ?? [];
      for (const earlier of earlierUses) {
        const release = use.release ?? earlier.release;
        // A conflict between two of the user's own objects is not ours to report.
        if (release === undefined) continue;
        if (conflicts.has(release)) continue;
        const conflict = findNameConflict(earlier, use) ?? findFileConflict(earlier, use);
        if (conflict) conflicts.set(release, conflict);
      }
      this.usesByName.set(key, [...earlierUses, use]);
    }
    return conflicts;
  }
}

/** Lists all releases and objects in a scope. Each release comes before its own objects. */
function listNameUses(scope: IConstruct): NameUse[] {
  const uses: NameUse[] = [];
  const visit = (construct: IConstruct, outerRelease: IConstruct | undefined) => {
    const identity = releases.get(construct);
    const release = identity ? construct : outerRelease;
    if (identity) {
      const { name, namespace } = identity;
      uses.push({ kind: 'release', name, namespace, construct, release });
    }
    // A VersionedConfigMap conflicts only if its release's name does. `instanceof` cannot detect
    // one, because cdk8s makes it true for every ApiObject.
    if (ApiObject.isApiObject(construct) && construct.constructor !== VersionedConfigMap) {
      const { kind, apiGroup, name, metadata } = construct as ApiObject;
      uses.push({ kind, apiGroup, name, namespace: metadata.namespace, construct, release });
    }
    for (const child of construct.node.children) visit(child, release);
  };
  visit(scope, undefined);
  return uses;
}

/** Given two uses of the same kind and name, returns a refusal if they may share a namespace. */
function findNameConflict(earlier: NameUse, later: NameUse): Refusal | undefined {
  if (earlier.apiGroup !== later.apiGroup) return undefined;
  const duplicate = `there is another ${later.kind} ${later.name}`;
  const sharedFields = {
    prop: 'name',
    got: [earlier.construct.node.path, later.construct.node.path],
    allowed: 'unique names per kind and namespace',
  };
  if (earlier.namespace === later.namespace)
    return {
      ...sharedFields,
      reason: `${duplicate} in this namespace, and one would overwrite the other`,
      fix: 'give one of them another name or namespace, or its own App for another cluster',
    };
  // A conflict that is only possible, not certain, is reported only between two releases.
  const bothBelongToReleases = earlier.release !== undefined && later.release !== undefined;
  if (!bothBelongToReleases) return undefined;
  // An undefined namespace can turn out to be any namespace, because kubectl chooses it.
  if (earlier.namespace !== undefined && later.namespace !== undefined) return undefined;
  const namespace = earlier.namespace ?? later.namespace;
  return {
    ...sharedFields,
    reason:
      `${duplicate}, and one of the two has no namespace, so it would overwrite the other if it ` +
      `is applied in ${namespace}`,
    fix: 'give both a namespace, or one of them another name',
  };
}

/**
 * Returns a refusal if two objects of the same kind and name would be written to the same file.
 * When cdk8s writes one file per object, the file name does not include the namespace.
 */
function findFileConflict(earlier: NameUse, later: NameUse): Refusal | undefined {
  const isWholeRelease = releases.has(later.construct);
  if (isWholeRelease) return undefined;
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
