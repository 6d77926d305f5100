import type { IConstruct } from 'constructs';
import { type k8s, listManifests, secretUses, workloadSpec } from './kubernetes';

/** A Secret that must exist in the release's namespace. */
export interface RequiredSecret {
  /** The name of the Secret. */
  readonly name: string;
  /** The keys that it must have. Empty if a pod uses the whole Secret, as for an image pull. */
  readonly keys: string[];
  /** The keys that are read if they exist, such as the second password of a rotation. */
  readonly optionalKeys: string[];
}

/** The Secrets without which a pod of a release cannot start, except that of cert-manager. */
export function listRequiredSecrets(release: IConstruct): RequiredSecret[] {
  const manifests = listManifests(release);
  const issuedName = manifests.find(({ kind }) => kind === 'Certificate')?.spec.secretName;
  const specs: k8s.PodSpec[] = manifests.flatMap((each) => workloadSpec(each).template?.spec ?? []);
  const uses = specs.flatMap(secretUses);
  const pullSecrets = specs.flatMap(({ imagePullSecrets = [] }) => imagePullSecrets);
  const required = [...uses.filter(({ optional }) => !optional), ...pullSecrets];
  const names = new Set(required.flatMap(({ name }) => name ?? []));
  names.delete(issuedName);

  return [...names].map((name) => {
    const ownUses = uses.filter((use) => use.name === name);
    const keys = new Set(ownUses.flatMap((use) => (use.optional ? [] : use.keys)));
    const allKeys = new Set(ownUses.flatMap((use) => use.keys));
    return { name, keys: [...keys], optionalKeys: [...allKeys].filter((key) => !keys.has(key)) };
  });
}
