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
   * @limit secretKey
   * @example 'redis-password'
   */
  readonly key: string;
}

/** Resolves a Secret reference to its name. */
export function secretName(secret: INamedSecret | string): string {
  return typeof secret === 'string' ? secret : secret.name;
}

/** Resolves a Secret key reference to its name and key. */
export function resolveSecretKey({ secret, key }: SecretKeyReference): {
  name: string;
  key: string;
} {
  return { name: secretName(secret), key };
}
