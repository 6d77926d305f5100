import type { IConstruct, Node } from 'constructs';
import type { INamedSecret } from '../core';
import type { SecretReference } from '../server';

/** A Secret that an application reads. Compatible with the cdk8s-plus `ISecret`. */
export interface IConnectionSecret extends INamedSecret, IConstruct {
  /** Always `v1`. */
  readonly apiVersion: string;
  /** Always the empty string, the core API group. */
  readonly apiGroup: string;
  /** Always `Secret`. */
  readonly kind: string;
  /** Always `secrets`. */
  readonly resourceType: string;
  /** The Secret's name, for use in RBAC rules. */
  readonly resourceName: string;
  /** Returns an environment variable value that references a key of the Secret. */
  envValue(key: string, options?: SecretEnvOptions): SecretEnvValue;
}

/** Options for an environment variable that references a Secret key. */
export interface SecretEnvOptions {
  /**
   * Whether the pod can start if the key is missing.
   *
   * @default false
   */
  readonly optional?: boolean;
}

/** An environment variable value. Compatible with the cdk8s-plus `EnvValue`. */
export interface SecretEnvValue {
  /** The environment variable's `valueFrom` field. */
  readonly valueFrom: unknown;
}

/** A Secret key that an application reads. Compatible with the cdk8s-plus `SecretValue`. */
export interface ConnectionSecretKey {
  /** The Secret. */
  readonly secret: IConnectionSecret;
  /** The key in the Secret. */
  readonly key: string;
}

/**
 * Wraps a Secret key so that cdk8s-plus accepts it.
 *
 * @param node the release's node. cdk8s-plus expects a Secret to be a construct, but this one is
 * not part of the app, so it borrows that node.
 */
export function connectionSecret(node: Node, { name, key }: SecretReference): ConnectionSecretKey {
  return { secret: new ConnectionSecret(node, name), key };
}

class ConnectionSecret implements IConnectionSecret {
  public readonly apiVersion = 'v1';
  public readonly apiGroup = '';
  public readonly kind = 'Secret';
  public readonly resourceType = 'secrets';
  public readonly resourceName: string;
  // Unlike a `private` field, a `#` field is hidden at run time. Otherwise, printing or comparing a
  // connection would follow the node through the whole app.
  readonly #node: Node;

  public constructor(
    node: Node,
    public readonly name: string,
  ) {
    this.#node = node;
    this.resourceName = name;
  }

  public get node(): Node {
    return this.#node;
  }

  public envValue(key: string, { optional }: SecretEnvOptions = {}): SecretEnvValue {
    return { valueFrom: { secretKeyRef: { name: this.name, key, optional } } };
  }
}
