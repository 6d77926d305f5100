import { checkArguments, type INamedSecret, secretName } from '../../core';
import { type Authority, DEFAULT_CA_KEY } from './authority';

/** One or more CA certificates in PEM format, apart from the Secret with the certificate. */
export class CaBundle {
  /**
   * Reads the certificates from a ConfigMap in the release's namespace, such as the target of a
   * trust-manager Bundle. Pods wait until it exists.
   *
   * @param name the name of the ConfigMap
   * @param key the key that holds the certificates; `ca.crt` by default
   * @limit name: objectName, key: secretKey
   * @throws if the name or the key is invalid
   * @see https://cert-manager.io/docs/trust/trust-manager/
   * @example
   * const ca = CaBundle.fromConfigMap('redis-ca');
   * new Redis(chart, 'redis', { tls: Tls.fromSecret('redis-tls', { ca }) });
   */
  public static fromConfigMap(name: string, key?: string): CaBundle {
    checkArguments('CaBundle.fromConfigMap', 'tls.ca', { name, key });
    return new CaBundle({ configMap: { name, key: key ?? DEFAULT_CA_KEY } });
  }

  /**
   * Reads the certificates from a Secret in the release's namespace. Pods wait until it exists.
   *
   * @param secret the Secret or its name
   * @param key the key that holds the certificates; `ca.crt` by default
   * @limit key: secretKey
   * @throws if the name or the key is invalid
   * @example
   * const ca = CaBundle.fromSecret('redis-ca');
   * new Redis(chart, 'redis', { tls: Tls.fromSecret('redis-tls', { ca }) });
   */
  public static fromSecret(secret: INamedSecret | string, key?: string): CaBundle {
    checkArguments('CaBundle.fromSecret', 'tls.ca', { secret, key });
    const reference = { name: secretName(secret), key: key ?? DEFAULT_CA_KEY };
    return new CaBundle({ secret: reference }, { secret });
  }

  private constructor(
    /** @internal */
    public readonly _authority: Authority,
    /**
     * The Secret as it was given. The release checks that it is in its own namespace.
     *
     * @internal
     */
    public readonly _given?: object,
  ) {}
}
