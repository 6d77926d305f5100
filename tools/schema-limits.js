// What release.schema.json knows of values beyond their types. It may be more lenient than synth,
// never stricter: test/cli/schema.test.ts holds each against the other.

/** @param {number} minimum @param {number} [maximum] */
const whole = (minimum, maximum = 2 ** 31 - 1) => ({ type: 'integer', minimum, maximum });

/** The YAML language server shows the message in place of the pattern. @param {RegExp} pattern @param {string} patternErrorMessage */
const text = ({ source }, patternErrorMessage) => ({
  type: 'string',
  pattern: source,
  patternErrorMessage,
});

const LONG = text(/^(?=.*[1-9])\d{1,7}[smh]$/, 'Write a whole number with s, m or h, like 720h.');
const PORT = whole(1, 65535);
const NAMESPACE = text(
  /^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/,
  'Write 1 to 63 lowercase letters, digits and dashes.',
);

/** By the name of a type in imports/props.ts. @type {{ [type: string]: object }} */
const TYPES = {
  Size: text(
    /^(?=.*[1-9])(\d+(\.\d+)?([kMGTP]|[KMGTP]i)|\d{7,}(\.\d+)?)$/,
    'Write a size with one of the suffixes Ki, Mi, Gi, Ti, k, M, G or T, like 8Gi.',
  ),
  Duration: text(
    /^(?=.*[1-9])\d{1,7}(ms|s|m|h)$/,
    'Write a whole number with one of the units ms, s, m or h, like 30s.',
  ),
  Cpu: text(/^(?=.*[1-9])\d+(\.\d+)?m?$/, "Write an amount of CPU, like 250m or '2'."),
  Secret: text(
    /^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$/,
    'Write the name of a Secret: lowercase letters, digits, dashes and dots.',
  ),
};

/** By struct and field; a field alone stands for every struct. @type {{ [field: string]: object }} */
const FIELDS = {
  'RedisProps.name': text(
    /^[a-z]([-a-z0-9]{0,50}[a-z0-9])?$/,
    'Write 1 to 52 lowercase letters, digits and dashes, beginning with a letter.',
  ),
  members: { enum: [1, 3, 5, 7, 9] },
  masterName: text(/^[a-zA-Z0-9._-]+$/, 'Write letters, digits, dots, dashes and underscores.'),
  namespace: NAMESPACE,
  quorum: whole(1, 9),
  minReplicasToWrite: whole(0, 8),
  'CertManagerProps.duration': LONG,
  'CertManagerProps.renewBefore': LONG,
  runAsUser: whole(1),
  runAsGroup: whole(1),
  port: PORT,
  nodePort: PORT,
  modulus: whole(1),
  ports: { items: PORT },
  udpPorts: { items: PORT },
  sentinelPort: whole(1024, 65535),
  'MetricsProps.port': whole(1024, 65535),
  'ProxyProps.replicas': whole(1, 9),
  'BackupProps.retention': whole(1),
};

/** @param {string} struct @param {string} field */
const limitsOf = (struct, field) => FIELDS[`${struct}.${field}`] ?? FIELDS[field];

module.exports = { limitsOf, TYPES };
