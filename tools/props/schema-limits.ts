// What release.schema.json knows of values beyond their types. It may be more lenient than synth,
// never stricter: test/unit/cli/release-file/schema.test.ts compares the two.

import { RESERVED_IN_CLUSTER } from '../../lib/cluster/refusals';
import { MOST_SHARDS } from '../../lib/cluster/release';
import {
  PER_MASTER_DIRECTIVES,
  RESERVED_IN_REDIS,
  RESERVED_IN_SENTINEL,
} from '../../lib/sentinel/configuration';
import { RESERVED_PATHS, RESERVED_VOLUMES } from '../../lib/server/pods/mounts';

/** @param {number} minimum @param {number} [maximum] */
const whole = (minimum, maximum = 2 ** 31 - 1) => ({ type: 'integer', minimum, maximum });

/**
 * The YAML language server shows the message in place of the pattern.
 *
 * @param {RegExp} pattern
 * @param {string} patternErrorMessage
 */
const text = ({ source }, patternErrorMessage) => ({
  type: 'string',
  pattern: source,
  patternErrorMessage,
});

const LONG = text(/^(?=.*[1-9])\d{1,7}[smh]$/, 'Write a whole number with s, m or h, like 720h.');
const PORT = whole(1, 65535);
const DNS_LABEL = text(
  /^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/,
  'Write 1 to 63 lowercase letters, digits and dashes.',
);
const DNS_NAME = text(
  /^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$/,
  'Write lowercase letters, digits, dashes and dots.',
);
const SECRET_KEY = text(/^[\w.-]{1,253}$/, 'Write letters, digits, dashes, underscores and dots.');
const IMAGE = text(/^[^\s@]+(:\w[\w.-]*|@sha256:[0-9a-f]{64})$/, 'Add a tag or a sha256 digest.');
const HTTP_URL = text(/^https?:\/\/[\w.:[\]-]+$/, 'Write an HTTP or HTTPS URL without a path.');
const HOST = text(/^([a-z0-9.-]+|[0-9a-fA-F.:]+)$/, 'Write a hostname or an IP address, no port.');
const CIDR = text(/^[0-9a-fA-F.:]+\/\d{1,3}$/, 'Write a CIDR range, like 192.0.2.0/24.');
const VERSION = text(/^\d+\.\d+(\.\d+)?(-[\w.-]+)?$/, "Write a version, like '8.2.11'.");
const ANNOTATIONS = {
  propertyNames: text(
    /^([a-z0-9.-]+\/)?[a-zA-Z0-9]([\w.-]{0,61}[a-zA-Z0-9])?$/,
    'Write a key like team or example.com/team.',
  ),
};
const LABELS = {
  ...ANNOTATIONS,
  additionalProperties: text(
    /^([a-zA-Z0-9]([\w.-]{0,61}[a-zA-Z0-9])?)?$/,
    'Write at most 63 letters, digits, dashes, underscores and dots.',
  ),
};
const PATTERNS = {
  items: text(
    /^(?![~&])[!#-&(-~]+$/,
    'Write a pattern without spaces, quotes or a leading ~ or &.',
  ),
};

/** @param {number} length */
const releaseName = (length) =>
  text(
    new RegExp(`^(?!kubernetes$)[a-z]([-a-z0-9]{0,${length - 2}}[a-z0-9])?$`),
    `Write 1 to ${length} lowercase letters, digits and dashes, beginning with a letter; not ` +
      'kubernetes.',
  );

/** Any string but these. @param {Iterable<string>} names patterns @param {string} message */
const except = (names, message = 'The release uses this name.') =>
  text(new RegExp(`^(?!(${[...names].join('|')})$)`), message);

/** @param {readonly import('../../lib/server').Reservation[]} reservations */
const reservedPatterns = (reservations) =>
  reservations.flatMap(({ names }) => names.map((name) => name.replace('*', '.*')));

/** @param {string[]} names patterns */
const directivesExcept = (names) => ({
  propertyNames: except(names, 'The release sets this directive.'),
});

/**
 * Adds limits to the Kubernetes structs in a list.
 *
 * @param {object} properties
 * @param {string[]} required
 */
const each = (properties, required = []) => ({
  allOf: [{ items: { type: 'object', properties, required } }],
});

const CONTAINERS = each(
  { name: { allOf: [DNS_LABEL, except(['redis', '(sentinel-)?exporter', 'sentinel'])] } },
  ['image'],
);

/** By the name of a type in data/props.ts. @type {{ [type: string]: object }} */
export const TYPES = {
  Size: text(
    /^(?=.*[1-9])(\d+(\.\d+)?([kMGTP]|[KMGTP]i)|\d{7,}(\.\d+)?)$/,
    'Write a size with one of the suffixes Ki, Mi, Gi, Ti, k, M, G or T, like 8Gi.',
  ),
  Duration: text(
    /^(?=.*[1-9])\d{1,7}(ms|s|m|h)$/,
    'Write a whole number with one of the units ms, s, m or h, like 30s.',
  ),
  Cpu: text(/^(?=.*[1-9])\d+(\.\d+)?m?$/, "Write an amount of CPU, like 250m or '2'."),
  Secret: DNS_NAME,
  Claim: DNS_NAME,
  Cron: text(/^(@.+|\s*(\S+\s+){4}\S+\s*)$/, "Write a cron schedule, like '0 2 * * *'."),
};

/**
 * By struct or factory, and field; a field alone stands for all of them.
 *
 * @type {{ [field: string]: object }}
 */
const FIELDS = {
  'RedisProps.name': releaseName(52),
  'RedisClusterProps.name': releaseName(44),
  shards: whole(3, MOST_SHARDS),
  drainingShards: whole(0, MOST_SHARDS - 3),
  membersPerShard: whole(1, 3),
  members: { enum: [1, 3, 5, 7, 9] },
  masterName: text(/^[a-zA-Z0-9._-]+$/, 'Write letters, digits, dots, dashes and underscores.'),
  namespace: DNS_LABEL,
  quorum: whole(1, 8),
  minReplicasToWrite: whole(0, 8),
  'CertManagerProps.duration': LONG,
  'CertManagerProps.renewBefore': LONG,
  runAsUser: whole(1),
  runAsGroup: whole(1),
  port: PORT,
  nodePort: PORT,
  modulus: whole(1),
  ports: { items: PORT, minItems: 1 },
  udpPorts: { items: PORT, minItems: 1 },
  sentinelPort: whole(1024, 65535),
  'MetricsProps.port': whole(1024, 65535),
  'CommonMetricsProps.port': whole(1024, 65535),
  'ProxyProps.replicas': whole(1, 9),
  'BackupProps.retention': whole(1),

  image: IMAGE,
  imageRegistry: text(/^(localhost|[\w-]+[.:][\w.:-]+)(\/[\w.-]+)*$/, 'Write a host and a path.'),
  version: VERSION,
  digest: text(/^sha256:[0-9a-f]{64}$/, 'Write sha256: and 64 hexadecimal digits.'),
  labels: {
    ...LABELS,
    allOf: [{ propertyNames: except(['app\\.kubernetes\\.io/(name|instance|component|version)']) }],
  },
  'pods.labels': LABELS,
  'podsAnywhere.labels': LABELS,
  'podsIn.labels': { ...LABELS, minProperties: 1 },
  'podsInNamespaces.labels': { ...LABELS, minProperties: 1 },
  nodeSelector: LABELS,
  namespaceLabels: LABELS,
  annotations: ANNOTATIONS,
  alertLabels: {
    propertyNames: text(
      /^(?!__|(alertname|namespace|release|severity)$)[a-zA-Z_]\w*$/,
      'Write a Prometheus label name that the release does not set.',
    ),
  },
  redisConfig: directivesExcept(reservedPatterns(RESERVED_IN_REDIS)),
  'RedisClusterProps.redisConfig': directivesExcept(reservedPatterns(RESERVED_IN_CLUSTER)),
  sentinelConfig: directivesExcept([
    ...reservedPatterns(RESERVED_IN_REDIS),
    ...PER_MASTER_DIRECTIVES.keys(),
    `(sentinel )?(${reservedPatterns(RESERVED_IN_SENTINEL).join('|')})`,
  ]),

  key: SECRET_KEY,
  internalKey: SECRET_KEY,
  certificateKey: SECRET_KEY,
  privateKeyKey: SECRET_KEY,
  caKey: SECRET_KEY,
  'AclUserProps.name': { allOf: [DNS_LABEL, except(['default', 'members', 'exporter', 'proxy'])] },
  keys: PATTERNS,
  readableKeys: PATTERNS,
  channels: PATTERNS,
  rules: { items: text(/^[+-]@?[a-z][a-z0-9_.|-]*$/, 'Write a rule like +get or -@admin.') },
  'IssuerReference.name': DNS_NAME,
  'IssuerReference.kind': text(/^[A-Z][A-Za-z\d]*$/, 'Write a kind, like ClusterIssuer.'),
  clusterDomain: DNS_NAME,
  dnsNames: { items: text(/^(\*\.)?[a-z0-9.-]+$/, 'Write a lowercase DNS name.') },

  serviceAccountName: DNS_NAME,
  priorityClassName: DNS_NAME,
  storageClassName: text(/^[a-z0-9.-]*$/, 'Write lowercase letters, digits, dashes and dots.'),
  accessModes: { minItems: 1 },
  sidecars: CONTAINERS,
  initContainers: CONTAINERS,
  volumes: each({ name: { allOf: [DNS_LABEL, except(RESERVED_VOLUMES)] } }),
  volumeMounts: each({
    mountPath: except(
      RESERVED_PATHS.map((path) => (path === '/' ? path : `${path}(/[^.]*)?`)),
      'The release mounts a volume here.',
    ),
  }),
  'RedisPodProps.env': each({ name: except(['MEMBERS', 'POD_NAME', '(REDIS|VALKEY)CLI_.*']) }),

  cidr: CIDR,
  loadBalancerSourceRanges: { items: CIDR, minItems: 1 },
  'EgressRule.to': { minItems: 1 },
  host: HOST,
  hosts: { items: HOST, minItems: 1 },
  username: text(/^[^\s"'\\]+$/, 'Write a name without spaces, quotes or backslashes.'),

  bucket: text(/^[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]$/, 'Write a bucket name, like backups.'),
  prefix: text(
    /^(?!(.*\/)?\.\.?(\/|$))([\w.-]+(\/[\w.-]+)*)?$/,
    'Write a relative path, like redis/shop.',
  ),
  region: text(/^\w[\w.-]*$/, 'Write a region, like eu-west-1.'),
  roleArn: text(/^arn:[\w-]+:iam::\w*:role\/.+$/, 'Write the ARN of an IAM role.'),
  endpoint: HTTP_URL,
  pushgateway: HTTP_URL,
  'RestoreProps.backup': text(/^\w[\w.:+=@-]*$/, 'Write latest, or a file name.'),
  'RestoreProps.release': DNS_LABEL,
};

/** @param {string} struct @param {string} field */
export const fieldLimits = (struct, field) => FIELDS[`${struct}.${field}`] ?? FIELDS[field];
