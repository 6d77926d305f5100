// Formats: named lists of limits that several props share. The Helm chart evaluates the patterns
// in Go, which does not support lookaround. If a limit omits `allowed` or `fix`, it is copied from
// the previous limit in the list. tables/limit.ts describes the fields of a limit. The less obvious
// ones: `except` is a pattern that must not match, `keys` checks a map's keys instead of its
// values, and `literal` refuses an AWS CDK token, which is otherwise accepted unchecked.

import type { Limit } from '../../../tables/limit';
import { DESCRIPTOR_ANNOTATION } from '../descriptor';
import { IMAGES } from '../images';
import { IPV4, IPV6 } from '../ip';
import {
  DEFAULT_CONTAINER_ANNOTATION,
  DNS_NAME,
  ENDPOINT_LABEL,
  IMAGE_DIGEST,
  IMAGE_REFERENCE,
  IMAGE_REGISTRY,
  LABEL_WORD,
  METRICS_LABEL,
  RELEASE_LABEL,
  SCHEDULE,
  TOPOLOGY_LABEL,
} from '../kubernetes';
import { S3_PROVIDERS } from './s3-providers';

type Format = readonly Partial<Limit>[];

/** Matches `my-agent`. */
const DNS_LABEL = '^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$';
/** Matches zero with any unit: `0`, `0.0Gi`, `0ms`. */
const ZERO = '^[0.]+[a-zA-Z]*$';
/** Matches a number without a unit that is below 1048576 (1Mi): `512`, `1.5`, `1048575`. */
const BELOW_A_MEBIBYTE =
  /^0*(\d{1,6}|10[0-3]\d{4}|104[0-7]\d{3}|1048[0-4]\d\d|10485[0-6]\d|104857[0-5])(\.\d+)?$/;

const OBJECT_NAME = {
  pattern: `^${DNS_NAME}$`,
  maxLength: 253,
  reason: 'not a valid Kubernetes object name',
  allowed:
    'at most 253 lowercase letters, digits, dashes and dots, each part beginning and ending ' +
    'with a letter or digit',
  fix: 'write the name of the object as kubectl shows it',
};

const SERVICE_NAME = {
  pattern: '^[a-z]([-a-z0-9]*[a-z0-9])?$',
  reason: 'not a valid DNS label, and Service and pod names start with it',
  allowed:
    'lowercase letters, digits and dashes, beginning with a letter and ending with a letter or ' +
    'digit',
  fix: "set a name like 'redis'",
};

const FILE_MODE_FIELDS = [
  ...['secret', 'configMap', 'projected'].map((source) => `${source}.defaultMode`),
  ...['secret', 'configMap'].map((source) => `${source}.items.mode`),
];

const fileModeLimit = (field: string) => ({
  field,
  minimum: 0,
  maximum: 0o777,
  reason: 'not a valid file mode',
  allowed: 'file modes from 0 to 511, which is 777 in octal',
  fix: 'write an octal mode like 0644 in YAML, or 0o644 in code',
});

const nameLengthLimit = (maxLength: number, purpose: string) => ({
  maxLength,
  reason: `the name has too many characters for ${purpose}`,
  allowed: `at most ${maxLength} characters`,
  fix: 'set a shorter name',
});

const LABEL_KEY = {
  keys: true,
  pattern: `^(${DNS_NAME}/)?${LABEL_WORD}$`,
  // The prefix before the slash has at most 253 characters.
  except: '^[^/]{254}',
  reason: 'not a valid label or annotation key',
  allowed:
    'keys of an optional DNS prefix and a slash, then at most 63 letters, digits, dashes, ' +
    'underscores and dots',
  fix: "write it like 'team' or 'example.com/team'",
};

const LABEL_VALUE = {
  pattern: `^(${LABEL_WORD})?$`,
  reason: 'not a valid label value',
  allowed:
    'values of at most 63 letters, digits, dashes, underscores and dots, beginning and ending ' +
    'with a letter or digit',
  fix: 'correct it, or use an annotation instead',
};

/** The labels and annotations that the library or the Helm chart sets. */
const RESERVED_KEYS = [
  RELEASE_LABEL,
  TOPOLOGY_LABEL,
  METRICS_LABEL,
  ENDPOINT_LABEL,
  DESCRIPTOR_ANNOTATION,
  'cdk8s-redis-ha/chart',
  DEFAULT_CONTAINER_ANNOTATION,
];
/** The recommended Kubernetes labels that the library sets. */
const STANDARD_LABELS = ['name', 'instance', 'component', 'version'].map(
  (name) => `app.kubernetes.io/${name}`,
);

const reservedKeysLimit = (noneOf: string[]) => ({
  keys: true,
  noneOf,
  reason: 'the release sets this key itself',
  allowed: `any key except ${noneOf.join(', ')}`,
  fix: 'use another key',
});

const DIGEST = {
  pattern: `^${IMAGE_DIGEST}$`,
  reason: 'not a valid sha256 digest, so no node could pull the image',
  allowed: 'as a digest, sha256: and 64 lowercase hex digits',
  fix: "copy the digest from the registry, including the 'sha256:' prefix",
};

/** For the `name` field of a Kubernetes struct, such as a container or a volume. */
const nameFieldLimit = (kind: string) => ({
  field: 'name',
  pattern: DNS_LABEL,
  literal: true,
  reason: `not a valid ${kind} name`,
  allowed: 'names of 1 to 63 lowercase letters, digits and dashes',
  fix: "write it like 'my-agent'",
});

/**
 * The formats by name. A prop uses one by naming it in the limit tag of its docstring, as
 * `imageRegistry` names `registry`. A format that is named after a type, such as `Size`, applies to
 * every prop of that type automatically.
 */
export const FORMATS: { readonly [name: string]: Format } = {
  // Unlike Kubernetes, this rejects the `m` suffix (millibytes), which is always a mistake.
  Size: [
    {
      // Matches `512Mi`, `1.5G` and `1048576`.
      pattern: '^\\d+(\\.\\d+)?([kMGTP]|[KMGTP]i)?$',
      literal: true,
      reason: 'not a valid size',
      allowed: 'a number with one of the suffixes Ki, Mi, Gi, Ti, Pi, k, M, G, T, P',
      fix: "write it like '512Mi' or '8Gi'",
    },
    { except: ZERO, minimum: '1', reason: 'must be at least one byte' },
    { except: BELOW_A_MEBIBYTE.source, reason: 'a number without a suffix means bytes' },
    { maximum: '8191Ti', reason: 'the size is too large' },
  ],
  Duration: [
    {
      pattern: '^\\d{1,7}(ms|s|m|h)$',
      literal: true,
      reason: 'not a valid duration',
      allowed: 'a whole number above 0 with ms, s, m or h',
      fix: "write it like '90s' or '24h'",
    },
    { except: ZERO, reason: 'the duration is too short' },
  ],
  Cpu: [
    {
      pattern: '^\\d+(\\.\\d+)?m?$',
      literal: true,
      reason: 'not a valid CPU quantity',
      allowed:
        'CPUs as a whole or decimal number, or millicores with the m suffix, from 1m to less ' +
        'than 100 CPUs',
      fix: "write it like '250m' or '2'",
    },
    {
      // Matches `0.125` and `250m`, but not `0.0005` or `0.5m`.
      pattern: '^\\d+((\\.\\d{1,3}0*)?|(\\.0+)?m)$',
      except: ZERO,
      reason: 'must be a whole number of millicores, at least 1m',
    },
    { maximum: '99999m', reason: 'a number without the m suffix means whole CPUs' },
  ],
  Cron: [
    {
      pattern: SCHEDULE,
      reason: 'not a valid CronJob schedule',
      allowed:
        'minute (0-59), hour (0-23), day of month (1-31), month (1-12) and day of week (0-6) ' +
        'without a time zone, or a macro like @daily',
      fix: "write it like '0 2 * * *' (daily at 02:00)",
    },
  ],
  Secret: [
    {
      ...OBJECT_NAME,
      // Users sometimes put the password itself here.
      sensitive: true,
      reason: 'not a valid Secret name',
      fix: "store the value in a Secret, and write the Secret's name here",
    },
  ],
  Claim: [OBJECT_NAME],

  objectName: [OBJECT_NAME],
  // The empty string is valid: it means a volume without a StorageClass.
  storageClass: [{ ...OBJECT_NAME, pattern: `^(${DNS_NAME})?$` }],
  serviceName: [{ ...SERVICE_NAME, literal: true }, nameLengthLimit(63, 'a Service')],
  // The name of a release that is only referred to, such as the one whose backup is restored.
  otherRelease: [SERVICE_NAME, nameLengthLimit(63, 'a release')],
  releaseName: [
    { ...SERVICE_NAME, literal: true },
    // The controller-revision-hash label is the StatefulSet name plus 11 characters, and a label
    // value is limited to 63.
    nameLengthLimit(52, 'the labels that Kubernetes derives from it'),
    {
      noneOf: ['kubernetes'],
      reason: 'its Service would override KUBERNETES_SERVICE_HOST in every pod of the namespace',
      allowed: 'any name except kubernetes',
      fix: SERVICE_NAME.fix,
    },
  ],
  namespace: [
    {
      pattern: DNS_LABEL,
      reason: 'not a valid namespace name',
      allowed:
        'at most 63 lowercase letters, digits and dashes, beginning and ending with a letter or ' +
        'digit',
      fix: 'write the name as kubectl get namespaces shows it',
    },
  ],
  secretKey: [
    {
      pattern: '^[\\w.-]{1,253}$',
      noneOf: ['.', '..'],
      sensitive: true,
      reason: 'not a valid Secret key',
      allowed: '1 to 253 letters, digits, dashes, underscores and dots',
      fix: 'write the key as kubectl describe secret shows it',
    },
  ],

  labels: [LABEL_KEY, reservedKeysLimit([...STANDARD_LABELS, ...RESERVED_KEYS]), LABEL_VALUE],
  annotations: [LABEL_KEY, reservedKeysLimit(RESERVED_KEYS)],
  alertLabels: [
    {
      keys: true,
      pattern: '^[a-zA-Z_]\\w*$',
      except: '^__',
      reason: 'not a valid Prometheus label name',
      allowed:
        'letters, digits and underscores, not beginning with a digit or __, and not alertname, ' +
        'namespace, release, severity',
      fix: "use another name, like 'team'",
    },
    {
      keys: true,
      noneOf: ['alertname', 'namespace', 'release', 'severity'],
      reason: 'the release sets this label itself',
    },
  ],
  nodeLabels: [LABEL_KEY, LABEL_VALUE],
  peerLabels: [
    {
      nonEmpty: true,
      reason: 'an empty selector matches everything',
      allowed: 'at least one label',
      fix: 'add a label; to allow all of them, use pods, podsIn or podsAnywhere without labels',
    },
    LABEL_KEY,
    LABEL_VALUE,
  ],
  labelSelector: [
    { ...LABEL_KEY, field: 'matchLabels' },
    { ...LABEL_VALUE, field: 'matchLabels' },
    { ...LABEL_KEY, field: 'matchExpressions.key' },
    { ...LABEL_VALUE, field: 'matchExpressions.values' },
  ],

  volumes: [nameFieldLimit('volume'), ...FILE_MODE_FIELDS.map(fileModeLimit)],
  containers: [
    nameFieldLimit('container'),
    {
      field: 'ports.containerPort',
      minimum: 1,
      maximum: 65535,
      reason: 'not a valid port',
      allowed: 'ports from 1 to 65535',
      fix: 'write the port that the container listens on',
    },
  ],
  // Environment variable names as Kubernetes 1.32 accepts them. Older versions are stricter.
  variables: [
    {
      field: 'name',
      // Printable ASCII, except for `=`.
      pattern: '^[ -<>-~]+$',
      reason: 'not a valid variable name',
      allowed: 'names of one or more printable ASCII characters, without =',
      fix: "write it like 'LOG_LEVEL'",
    },
  ],

  digest: [DIGEST],
  image: [
    // Checks only what follows an `@`, if there is one.
    { ...DIGEST, pattern: `^[^@]*(@${IMAGE_DIGEST})?$` },
    {
      pattern: IMAGE_REFERENCE,
      reason: 'not a valid image reference',
      allowed: 'a reference with a tag or a sha256 digest',
      fix: "write it like 'registry.example.com/name:1.2.3'",
    },
    {
      // Matches the end of `redis:8.2`, but not the port in `example.com:5000/redis`.
      pattern: ':[^/]+$',
      reason: 'no tag or digest, so a restarted pod could run a different version',
    },
  ],
  registry: [
    {
      pattern: IMAGE_REGISTRY,
      reason: 'not a valid registry, which is a host with an optional path',
      allowed:
        'a host with a dot or a port, and an optional lowercase path; no scheme or trailing slash',
      fix: "write it like 'registry.example.com/mirror'",
    },
  ],
  version: [
    {
      // Matches `8.2`, `8.2.3` and `8.2.3-alpine`.
      pattern: '^\\d{1,3}(\\.\\d{1,3}){1,2}(-[a-zA-Z0-9][-.a-zA-Z0-9]{0,38}[a-zA-Z0-9])?$',
      literal: true,
      reason: 'not a valid version, and the supported directives depend on it',
      allowed: 'major.minor with an optional patch level and suffix',
      fix: `use Engine.redis('${IMAGES.redis.tag}') or Engine.valkey('${IMAGES.valkey.tag}')`,
    },
  ],
  // Only tags of the official images: other builds have different binaries and paths.
  officialTag: [
    {
      // Matches `8.2`, `8.4-rc1`, `8.2.3-alpine3.22` and `8.2.3-bookworm`.
      pattern:
        '^[1-9]\\d?\\.[1-9]?\\d(\\.\\d+)?(-(rc|m)\\d+[a-z\\d]*)?(-(alpine\\d+\\.\\d+|[a-z]+))?$',
      reason: 'the official image has no such tag',
      allowed: 'a version with an optional suffix, such as -alpine, -alpine3.22 or -bookworm',
      fix: 'use a tag of the official image, or Engine.fromImage() for another image',
    },
  ],

  port: [{ minimum: 1 }, { maximum: 65535 }],
  unprivilegedPort: [
    { minimum: 1024, reason: 'an unprivileged process cannot listen on a port below 1024' },
    { maximum: 65535, reason: 'not a valid port' },
  ],
  destinationPort: [
    { minimum: 1, fix: 'write the port of the destination pods' },
    { maximum: 65535 },
  ],
  policyList: [
    {
      nonEmpty: true,
      reason: 'in a NetworkPolicy, an empty list allows everything',
      allowed: 'at least one element',
      fix: 'add an element, or remove the rule',
    },
  ],
  ipAddress: [
    {
      pattern: `^(${IPV4}|${IPV6})$`,
      reason: 'not a valid IP address',
      allowed: 'IPv4 and IPv6 addresses',
      fix: "write an address, not a name, like '192.0.2.7'",
    },
  ],
  cidr: [
    {
      // Matches `192.0.2.0/24` and `2001:db8::/32`, with a prefix length up to 32 or 128.
      pattern: `^(${IPV4}/([12]?\\d|3[0-2])|${IPV6}/([1-9]?\\d|1[01]\\d|12[0-8]))$`,
      reason: 'not a valid CIDR range',
      allowed: 'an IPv4 or IPv6 address, a slash, and the prefix length',
      fix: "write it like '192.0.2.0/24', or '192.0.2.7/32' for one address",
    },
  ],
  host: [
    {
      // Matches `redis.shop.svc`, `192.0.2.7` and `2001:db8::7`.
      pattern: `^(${DNS_NAME}|[0-9a-fA-F.:]+)$`,
      maxLength: 253,
      reason: 'not a hostname or an IP address',
      allowed: 'a lowercase hostname or an IP address, without a scheme or port',
      fix: "write it like 'redis-master.shop.svc'",
    },
  ],
  url: [
    {
      // Matches `https://s3.example.com:9000` and `http://[2001:db8::7]`.
      pattern: '^https?://[\\w.:\\[\\]-]+$',
      reason: 'the Job would not find it',
      allowed: 'an http:// or https:// URL without a path',
      fix: "write it like 'https://host.example.com:9000'",
    },
  ],
  s3Provider: [
    {
      pattern: `^(${S3_PROVIDERS.join('|')})$`,
      reason: 'rclone does not know it',
      allowed: S3_PROVIDERS.join(', '),
      fix: "write it like 'Ceph'",
    },
  ],
  certificateName: [
    {
      pattern: `^(\\*\\.)?${DNS_NAME}$`,
      maxLength: 253,
      reason: 'not a valid DNS name, so no issuer would sign it',
      allowed: 'lowercase letters, digits, dashes and dots, after an optional *.',
      fix: "write it like 'redis.example.com'",
    },
  ],
  certificateDomain: [
    {
      ...OBJECT_NAME,
      reason: 'not a valid DNS domain, so no issuer would sign the names in it',
      allowed: 'lowercase letters, digits, dashes and dots, no wildcard',
      fix: 'leave it out to use cluster.local',
    },
  ],
  certificateDuration: [
    {
      except: 'ms$',
      reason: 'not a valid duration',
      allowed: 'a whole number with s, m or h',
      fix: "write it like '720h'",
    },
  ],

  aclRule: [
    {
      // Matches `+get`, `-@dangerous` and `+script|load`.
      pattern: '^[+-](@[a-z]+|[a-z][a-z0-9_.-]*(\\|[a-z][a-z0-9_.-]*)?)$',
      literal: true,
      reason: 'not a valid ACL command rule, so the server would not start',
      allowed:
        'plus or minus, then a command, a command|subcommand, or @ and a category, in lowercase',
      fix:
        "write it like '+get', '+@hash' or '+script|load'; set keys and channels in the " +
        "user's settings",
    },
  ],
  aclPattern: [
    {
      // Matches the start of `~order:*`, `&news` and `%RW~order:*`.
      except: '^([~&]|%[RrWw]{1,2}~)',
      literal: true,
      reason: 'begins like an ACL rule, but the release adds this prefix itself',
      allowed: 'patterns that do not begin with ~, &, %R~, %W~ or %RW~',
      fix: "write the pattern alone, like 'order:*' for '~order:*'",
    },
    // The server writes patterns back to its config file without quoting them.
    {
      // Printable ASCII, except for the space and both kinds of quotes.
      pattern: '^[!#-&(-~]+$',
      literal: true,
      reason: 'not a valid pattern: it must be a single word in an ACL file',
      allowed: 'one or more printable ASCII characters, without spaces or quotes',
      fix: 'write a question mark in place of such a character',
    },
    {
      // Matches `price\*` and `a\\b`, but not `a\b`.
      pattern: /^([^\\]|\\[\\*?[\]^-])*$/.source,
      literal: true,
      reason: 'a backslash escapes the next character, so this one would not match a backslash',
      allowed: 'a backslash before one of \\ * ? [ ] ^ -',
      fix: 'write two backslashes to match one',
    },
  ],
};
