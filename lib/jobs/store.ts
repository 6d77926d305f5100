import { checkType } from '../checks';
import {
  envFromSecret,
  type INamedSecret,
  type k8s,
  objectName,
  resolveSecretKey,
  type SecretKeyReference,
  secretName,
} from '../kubernetes';
import { hasToken, refuse } from '../refusal';

/** A PVC in the namespace of the release. A `PersistentVolumeClaim` of cdk8s-plus fits. */
export interface INamedClaim {
  /** The name of the PersistentVolumeClaim. */
  readonly name: string;
}

/** A bucket of S3, or of a server that speaks its protocol. */
export interface S3Props {
  readonly bucket: string;

  /** The prefix in the bucket: `redis/shop`. @default - none */
  readonly prefix?: string;

  /** The address of the server: `https://minio.example.com`. @default - Amazon S3 */
  readonly endpoint?: string;

  /** @default - the default of the server */
  readonly region?: string;

  /** The Secret with the keys `access-key-id` and `secret-access-key`. */
  readonly secret: INamedSecret | string;

  /**
   * The certificate of the authority that has signed the certificate of the server.
   *
   * @default - the authorities that the image of rclone trusts
   */
  readonly caSecret?: SecretKeyReference;
}

/** The certificate of the server's authority. */
const AUTHORITY: k8s.VolumeMount = {
  name: 'authority',
  mountPath: '/run/secrets/authority',
  readOnly: true,
};

/** How the containers with rclone reach a store. */
export interface StoreSettings {
  /** Whether rclone logs in with the identity of the pod's service account. */
  readonly usesPodIdentity?: boolean;
  readonly env: k8s.EnvVar[];
  readonly volumes: k8s.Volume[];
  readonly mounts: k8s.VolumeMount[];
}

/** Where backups are. */
export class BackupStore {
  /**
   * @throws if the bucket, the prefix, the endpoint or the name of the Secret is invalid
   * @example
   * BackupStore.s3({ bucket: 'backups', endpoint: 'https://minio.example.com', secret: 'backup-store' });
   */
  public static s3(props: S3Props): BackupStore {
    checkType('S3Props', 'store', props);
    const { bucket, prefix = '', endpoint, region, caSecret } = props;
    const authority = caSecret && resolveSecretKey('store.caSecret', caSecret);
    check(
      'store.bucket',
      bucket,
      /^[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]$/,
      '3 to 63 lower-case letters, digits, dots and dashes',
      'backups',
    );
    check(
      'store.prefix',
      prefix,
      /^([\w.-]+(\/[\w.-]+)*)?$/,
      'names of letters, digits and . - _, with / between them',
      'redis/shop',
    );
    if (endpoint !== undefined) checkUrl('store.endpoint', endpoint, 'https://minio.example.com');
    const secret = secretName('store.secret', props.secret);
    // rclone reads the settings of the remote `store` from these variables.
    const variable = (name: string, value: string) => ({
      name: `RCLONE_CONFIG_STORE_${name}`,
      value,
    });
    return new BackupStore({
      env: [
        { name: 'STORE', value: `store:${bucket}${prefix && `/${prefix}`}` },
        variable('TYPE', 's3'),
        variable('PROVIDER', endpoint === undefined ? 'AWS' : 'Other'),
        ...(endpoint === undefined ? [] : [variable('ENDPOINT', endpoint)]),
        ...(region === undefined ? [] : [variable('REGION', region)]),
        variable('NO_CHECK_BUCKET', 'true'),
        envFromSecret('RCLONE_CONFIG_STORE_ACCESS_KEY_ID', secret, 'access-key-id'),
        envFromSecret('RCLONE_CONFIG_STORE_SECRET_ACCESS_KEY', secret, 'secret-access-key'),
        ...(authority ? [{ name: 'RCLONE_CA_CERT', value: `${AUTHORITY.mountPath}/ca.crt` }] : []),
      ],
      volumes: authority
        ? [
            {
              name: AUTHORITY.name,
              secret: {
                secretName: authority.name,
                items: [{ key: authority.key, path: 'ca.crt' }],
              },
            },
          ]
        : [],
      mounts: authority ? [AUTHORITY] : [],
    });
  }

  /**
   * A volume that is not one of the release's own.
   *
   * @param claim the PersistentVolumeClaim, or its name
   * @throws if the name is invalid
   * @example
   * BackupStore.volume('redis-backups');
   */
  public static volume(claim: INamedClaim | string): BackupStore {
    checkType('Claim', 'store.claim', claim);
    const claimName = objectName('store.claim', typeof claim === 'string' ? claim : claim.name);
    return new BackupStore({
      env: [{ name: 'STORE', value: '/store' }],
      volumes: [{ name: 'store', persistentVolumeClaim: { claimName } }],
      mounts: [{ name: 'store', mountPath: '/store' }],
    });
  }

  private constructor(private readonly settings: StoreSettings) {}

  /** @internal */
  public get _settings(): StoreSettings {
    return this.settings;
  }
}

/** Refuses what is not the address of an HTTP server, without a path. */
export function checkUrl(prop: string, url: string, example: string): void {
  check(
    prop,
    url,
    /^https?:\/\/[\w.:[\]-]+$/,
    'an address with http:// or https://, and no path',
    example,
  );
}

function check(
  prop: string,
  value: string,
  pattern: RegExp,
  allowed: string,
  example: string,
): void {
  if (pattern.test(value) || hasToken(value)) return;
  refuse({
    prop,
    reason: 'the Job would not find it',
    got: value,
    allowed,
    fix: `write it like '${example}'`,
  });
}
