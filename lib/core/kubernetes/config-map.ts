import { createHash } from 'node:crypto';
import { ApiObject } from 'cdk8s';
import type { Construct } from 'constructs';
import { hasToken, refuse } from '../refusal';
import { escapeForHelm, unescapeForHelm } from './helm';
import { k8s } from './k8s';
import type { StringMap } from './labels';
import { lazy } from './lazy';
import { ignoreLeftover, preventPruning } from './pruning';

/** Stops Flux from substituting `${...}` in scripts. */
export const UNCHANGED_BY_FLUX = { 'kustomize.toolkit.fluxcd.io/substitute': 'disabled' };

/**
 * Checks the files of a `VersionedConfigMap`.
 *
 * @throws if one has an AWS CDK token: its value could change without changing the hash
 */
export function checkFiles(files: StringMap): StringMap {
  const [name, text] = Object.entries(files).find(([, each]) => hasToken(each)) ?? [];
  if (text === undefined) return files;
  return refuse({
    prop: `configMap['${name}']`,
    reason: 'the content is not known at synth',
    got: text.split(/\s/).find(hasToken),
    allowed: 'literal values',
    fix: 'write the value itself',
  });
}

/**
 * An immutable ConfigMap whose name ends with a hash of its files: `redis-config-1a2b3c4d`. Each
 * change creates a new one, so running pods keep their files, a bad change stops at the first pod,
 * and `kubectl rollout undo` restores the files too.
 */
export class VersionedConfigMap extends ApiObject {
  /** The final name after the user's JSON patches, for use in a pod template's volume. */
  public readonly reference: string = lazy(() => this.toJson().metadata.name);

  public constructor(scope: Construct, id: string, metadata: k8s.ObjectMeta, files: StringMap) {
    const data = Object.fromEntries(
      Object.entries(files).sort(([one], [other]) => (one < other ? -1 : 1)),
    );
    // Argo CD and Flux prune at once, while the old pods still need their files.
    const kept = ignoreLeftover(preventPruning(metadata.annotations));
    const annotations = { ...kept, ...UNCHANGED_BY_FLUX };
    const props = { metadata: { ...metadata, annotations }, immutable: true, data };
    super(scope, id, escapeForHelm(scope, k8s.KubeConfigMap.manifest(props)));
    const hashedName = (content: unknown) =>
      `${metadata.name}-${createHash('sha256')
        .update(unescapeForHelm(JSON.stringify(content ?? {})))
        .digest('hex')
        .slice(0, 8)}`;
    // Patches can change the files, so the name depends on the rendered object, which in turn
    // contains the name.
    let isRendering = false;
    const get = () => {
      if (isRendering) return hashedName(data);
      isRendering = true;
      try {
        return hashedName(this.toJson().data);
      } finally {
        isRendering = false;
      }
    };
    // Getters instead of a Lazy, because apps and cdk8s itself read both names as strings.
    for (const owner of [this, this.metadata]) Object.defineProperty(owner, 'name', { get });
  }
}
