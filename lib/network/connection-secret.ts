import type { IConstruct, Node } from 'constructs';
import type { INamedSecret } from '../kubernetes';
import type { SecretReference } from '../security';

/** A Secret that an application reads. It has the shape of `ISecret` in cdk8s-plus. */
export interface IConnectionSecret extends INamedSecret, IConstruct {
  /** Always `v1`. */
  readonly apiVersion: string;
  /** Always the empty string, the core API group. */
  readonly apiGroup: string;
  /** Always `Secret`. */
  readonly kind: string;
  /** Always `secrets`. */
  readonly resourceType: string;
  /** The name of the Secret, which limits an RBAC rule to it. */
  readonly resourceName: string;
  /** The value of an environment variable that reads a key of the Secret. */
  envValue(key: string, options?: SecretEnvOptions): SecretEnvValue;
}

/** How an environment variable reads a key of a Secret. */
export interface SecretEnvOptions {
  /**
   * Whether the pod starts without the key.
   *
   * @default false
   */
  readonly optional?: boolean;
}

/** The value of an environment variable, with the shape of `EnvValue` in cdk8s-plus. */
export interface SecretEnvValue {
  /** The `valueFrom` field of the variable. */
  readonly valueFrom: unknown;
}

/** A key of a Secret that an application reads. It has the shape of `SecretValue` in cdk8s-plus. */
export interface ConnectionSecretKey {
  /** The Secret. */
  readonly secret: IConnectionSecret;
  /** The key in the Secret. */
  readonly key: string;
}

/** @param node of the release: the Secret is not a construct of its own */
export function connectionSecret(node: Node, { name, key }: SecretReference): ConnectionSecretKey {
  return { secret: new ConnectionSecret(node, name), key };
}

class ConnectionSecret implements IConnectionSecret {
  public readonly apiVersion = 'v1';
  public readonly apiGroup = '';
  public readonly kind = 'Secret';
  public readonly resourceType = 'secrets';
  public readonly resourceName: string;
  // Hidden, so that printing or comparing a connection does not walk the whole app.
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
