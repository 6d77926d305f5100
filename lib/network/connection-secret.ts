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
  const secret: IConnectionSecret = {
    node,
    name,
    apiVersion: 'v1',
    apiGroup: '',
    kind: 'Secret',
    resourceType: 'secrets',
    resourceName: name,
    envValue: (other, options) => ({
      valueFrom: { secretKeyRef: { name, key: other, optional: options?.optional } },
    }),
  };
  return { secret, key };
}
