import { refuse } from '../refusal';
import { isDnsName, secretKey } from './names';

/**
 * A Secret in the release's namespace. Compatible with a cdk8s-plus `Secret`, a `KubeSecret` and
 * `{ name: 'redis' }`. Every prop that accepts a Secret also accepts its name.
 */
export interface INamedSecret {
  /** The name of the Secret. */
  readonly name: string;
}

/** A key of a Secret in the release's namespace. Compatible with a cdk8s-plus `SecretValue`. */
export interface SecretKeyReference {
  /**
   * The Secret, or its name.
   *
   * @example 'redis'
   */
  readonly secret: INamedSecret | string;

  /**
   * The key in the Secret.
   *
   * @example 'redis-password'
   */
  readonly key: string;
}

/**
 * Resolves a Secret reference to its name.
 *
 * @throws if Kubernetes would not accept the name
 */
export function secretName(prop: string, secret: INamedSecret | string): string {
  const name = typeof secret === 'string' ? secret : secret.name;
  if (isDnsName(name)) return name;
  return refuse({
    prop,
    reason: 'not a valid Secret name',
    got: name,
    // Users sometimes put the password itself here.
    sensitive: true,
    allowed: 'at most 253 lowercase letters, digits, dashes and dots',
    fix: "store the value in a Secret, and write the Secret's name here",
  });
}

/**
 * Resolves a Secret key reference to its name and key.
 *
 * @throws if Kubernetes would not accept one of them
 */
export function resolveSecretKey(
  prop: string,
  { secret, key }: SecretKeyReference,
): { readonly name: string; readonly key: string } {
  return { name: secretName(`${prop}.secret`, secret), key: secretKey(`${prop}.key`, key) };
}
