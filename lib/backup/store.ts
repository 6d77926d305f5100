import {
  checkArguments,
  checkType,
  envFromSecret,
  type INamedSecret,
  type k8s,
  refuse,
  resolveSecretKey,
  type SecretKeyReference,
  secretName,
} from '../core';
import { checkS3Address, defaultProvider } from './s3-address';

/** A PVC in the release's namespace. Compatible with a cdk8s-plus `PersistentVolumeClaim`. */
export interface INamedClaim {
  /** The name of the PersistentVolumeClaim. */
  readonly name: string;
}

/** A bucket in Amazon S3 or an S3-compatible store. Jobs that use it are allowed all egress. */
export interface S3Props {
  /**
   * The bucket name.
   *
   * @limit { pattern: '^[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]$', reason: the Job would not find it,
   *   allowed: '3 to 63 lowercase letters, digits, dots and dashes', fix: write it like 'backups' }
   */
  readonly bucket: string;

  /**
   * The key prefix within the bucket: `redis/shop`.
   *
   * @default - none
   * @limit { pattern: '^([\w.-]+(/[\w.-]+)*)?$', except: '(^|/)\.\.?(/|$)',
   *   reason: the Job would not find it,
   *   allowed: 'names of letters, digits and . - _, with / between them, but not . or ..',
   *   fix: write it like 'redis/shop' }
   */
  readonly prefix?: string;

  /**
   * The endpoint URL: `https://minio.example.com`.
   *
   * @default - Amazon S3
   * @limit url
   */
  readonly endpoint?: string;

  /**
   * The name that rclone has for the service at `endpoint`, which selects its workarounds for that
   * service: `Alibaba`.
   *
   * @default - `AWS` without an endpoint, `GCS` for `storage.googleapis.com`, and otherwise `Other`
   * @limit s3Provider
   * @constraint only with `endpoint`, which must use TLS for `AWS`, `Intercolo` and `Zata`
   * @see https://rclone.org/s3/#s3-provider
   */
  readonly provider?: string;

  /**
   * Whether to address the bucket as `BUCKET.HOST`, even if rclone would use `HOST/BUCKET` for the
   * provider, as it does for `Other`.
   *
   * @default false
   * @constraint only with a bucket name without dots, and not with an IP address as `endpoint`
   */
  readonly forceVirtualHostedStyle?: boolean;

  /**
   * The bucket's region: `eu-west-1`.
   *
   * @default - the endpoint's default region
   * @limit { pattern: '^\w[\w.-]*$', reason: the Job would not find it,
   *   allowed: 'letters, digits and . - _', fix: write it like 'eu-west-1' }
   */
  readonly region?: string;

  /**
   * The Secret with static credentials in the keys `access-key-id` and `secret-access-key`.
   *
   * @default - no static credentials: the Job uses its ServiceAccount's identity, through IRSA, EKS
   * Pod Identity or `roleArn`
   */
  readonly secret?: INamedSecret | string;

  /**
   * The ARN of an IAM role that the Job assumes with its ServiceAccount token. Use it where no
   * webhook injects credentials: on GKE, AKS or any cluster whose OIDC issuer the role trusts.
   *
   * @default - none
   * @limit { pattern: '^arn:[\w-]+:iam::\w*:role/[\w+=,.@/-]+$', reason: the Job would not find it,
   *   allowed: 'the ARN of an IAM role',
   *   fix: write it like 'arn:aws:iam::111122223333:role/redis-backup' }
   * @constraint only without `secret`
   */
  readonly roleArn?: string;

  /**
   * The CA certificate for verifying the endpoint.
   *
   * @default - the CAs that the rclone image trusts
   */
  readonly caSecret?: SecretKeyReference;
}

/** Where rclone reads the CA certificate of the S3 endpoint. */
const CA_MOUNT: k8s.VolumeMount = {
  name: 'authority',
  mountPath: '/run/secrets/authority',
  readOnly: true,
};

/** What one aspect of a store, such as its credentials, adds to rclone's container and pod. */
interface RclonePart {
  readonly env: k8s.EnvVar[];
  readonly volumes: k8s.Volume[];
  readonly mounts: k8s.VolumeMount[];
}

/** How the rclone containers access a store. */
export interface StoreSettings extends RclonePart {
  /** Whether rclone authenticates as the pod's ServiceAccount. */
  readonly usesPodIdentity?: boolean;
  /** Whether the store is a mounted volume, which needs no network access. */
  readonly isVolume?: boolean;
}

/** A storage location for backups: an S3 bucket or a PVC. */
export class BackupStore {
  /**
   * Stores backups in Amazon S3 or an S3-compatible store.
   *
   * @throws if the bucket, prefix, endpoint, provider, Secret or role is invalid
   * @example
   * BackupStore.s3({ bucket: 'backups', endpoint: 'https://s3.example.com', secret: 'store' });
   */
  public static s3(props: S3Props): BackupStore {
    checkType('S3Props', 'store', props);
    checkS3Address(props);
    const ca = s3CaCertificate(props);
    const login = s3Login(props);
    return new BackupStore(props, {
      usesPodIdentity: props.secret === undefined,
      env: [...s3LocationEnv(props), ...IGNORE_ETAGS, ...login.env, ...ca.env],
      volumes: [...login.volumes, ...ca.volumes],
      mounts: [...login.mounts, ...ca.mounts],
    });
  }

  /**
   * Stores backups on an existing PVC, separate from the members' data volumes.
   *
   * @param claim the PersistentVolumeClaim, or its name
   * @throws if the name is invalid
   * @example
   * BackupStore.volume('redis-backups');
   */
  public static volume(claim: INamedClaim | string): BackupStore {
    checkArguments('BackupStore.volume', 'store', { claim });
    const claimName = typeof claim === 'string' ? claim : claim.name;
    return new BackupStore(
      { claim },
      {
        isVolume: true,
        env: [{ name: 'STORE', value: '/store' }],
        volumes: [{ name: 'store', persistentVolumeClaim: { claimName } }],
        mounts: [{ name: 'store', mountPath: '/store' }],
      },
    );
  }

  private constructor(
    /**
     * The factory method's arguments. `checkNamespaces()` searches them for constructs, such as
     * Secrets, that are in another namespace than the release.
     *
     * @internal
     */
    public readonly _given: object,
    /** @internal */
    public readonly _settings: StoreSettings,
  ) {}
}

/**
 * The environment variable for one setting of the rclone remote named `store`. For example,
 * `RCLONE_CONFIG_STORE_TYPE=s3` stands for `type = s3` under `[store]` in a config file.
 */
function remoteSetting(name: string, value: string): k8s.EnvVar {
  return { name: `RCLONE_CONFIG_STORE_${name}`, value };
}

/**
 * rclone compares a file's ETag with its MD5 hash, but in a bucket that is encrypted with KMS they
 * differ (rclone 1.76.1, "Key Management System" in docs/content/s3.md). Its cure, the setting
 * `server_side_encryption`, would also choose the key for each upload, instead of the bucket.
 *
 * Damage is still detected. The store checks each upload and part by its Content-MD5 header
 * (`prepareUpload` and `WriteChunk` in backend/s3/s3.go), and a restore checks the RDB file's CRC.
 */
const IGNORE_ETAGS: k8s.EnvVar[] = [
  { name: 'RCLONE_IGNORE_CHECKSUM', value: 'true' },
  remoteSetting('USE_MULTIPART_ETAG', 'false'),
];

/** The environment variables that tell rclone where the backups are. */
function s3LocationEnv(props: S3Props): k8s.EnvVar[] {
  const { bucket, prefix, endpoint, region, provider = defaultProvider(endpoint) } = props;
  const path = prefix ? `${bucket}/${prefix}` : bucket;
  const env = [
    { name: 'STORE', value: `store:${path}` },
    remoteSetting('TYPE', 's3'),
    remoteSetting('PROVIDER', provider),
  ];
  if (endpoint !== undefined) env.push(remoteSetting('ENDPOINT', endpoint));
  if (props.forceVirtualHostedStyle) env.push(remoteSetting('FORCE_PATH_STYLE', 'false'));
  if (region !== undefined) env.push(remoteSetting('REGION', region));
  // Otherwise, rclone tries to create the bucket, which the credentials may not allow.
  env.push(remoteSetting('NO_CHECK_BUCKET', 'true'));
  return env;
}

/** The CA certificate with which rclone verifies the endpoint. */
function s3CaCertificate({ caSecret, endpoint }: S3Props): RclonePart {
  if (caSecret === undefined) return { env: [], volumes: [], mounts: [] };
  const { name, key } = resolveSecretKey(caSecret);
  if (endpoint?.startsWith('http://'))
    refuse({
      prop: 'store.endpoint',
      reason: 'the endpoint does not use TLS, so caSecret would have no effect',
      got: endpoint,
      allowed: 'an https:// endpoint with caSecret',
      fix: 'use https://, or remove caSecret',
    });
  const secret = { secretName: name, items: [{ key, path: 'ca.crt' }] };
  return {
    env: [{ name: 'RCLONE_CA_CERT', value: `${CA_MOUNT.mountPath}/ca.crt` }],
    volumes: [{ name: CA_MOUNT.name, secret }],
    mounts: [CA_MOUNT],
  };
}

/** rclone's credentials: from a Secret, or from the AWS SDK's default credential chain. */
function s3Login({ secret, roleArn, region = 'us-east-1' }: S3Props): RclonePart {
  if (secret !== undefined && roleArn !== undefined)
    refuse({
      prop: 'store.roleArn',
      reason: "the Secret's static keys would be used instead",
      got: roleArn,
      allowed: 'either secret or roleArn',
      fix: 'leave secret out',
    });
  if (secret !== undefined) return accessKeyLogin(secretName(secret));
  if (roleArn !== undefined) return roleLogin(roleArn, region);
  return { env: [credentialChainSetting()], volumes: [], mounts: [] };
}

function accessKeyLogin(secret: string): RclonePart {
  const env = [
    envFromSecret('RCLONE_CONFIG_STORE_ACCESS_KEY_ID', secret, 'access-key-id'),
    envFromSecret('RCLONE_CONFIG_STORE_SECRET_ACCESS_KEY', secret, 'secret-access-key'),
  ];
  return { env, volumes: [], mounts: [] };
}

/** The setting that makes rclone look for credentials as the AWS SDK does. */
function credentialChainSetting(): k8s.EnvVar {
  return remoteSetting('ENV_AUTH', 'true');
}

/** Assumes an IAM role with the pod's ServiceAccount token. */
function roleLogin(roleArn: string, region: string): RclonePart {
  const mount = { name: 'token', mountPath: '/run/secrets/token', readOnly: true };
  const serviceAccountToken = { audience: 'sts.amazonaws.com', path: 'token' };
  return {
    env: [
      credentialChainSetting(),
      { name: 'AWS_ROLE_ARN', value: roleArn },
      { name: 'AWS_WEB_IDENTITY_TOKEN_FILE', value: `${mount.mountPath}/token` },
      // The AWS SDK needs a region to find the STS endpoint.
      { name: 'AWS_REGION', value: region },
    ],
    volumes: [{ name: mount.name, projected: { sources: [{ serviceAccountToken }] } }],
    mounts: [mount],
  };
}
