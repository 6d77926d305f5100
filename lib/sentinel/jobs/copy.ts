import {
  type JobManifests,
  type JobSettings,
  jobManifests,
  RETRY_UNLESS_FATAL,
} from '../../backup';
import {
  isIP,
  type k8s,
  refuse,
  resolveSecretKey,
  SOURCE_SECRETS_PATH,
  textFile,
} from '../../core';
import { groupDestination } from '../../network';
import { type SecretReference, type TlsTarget, tlsOptions } from '../../server';
import type { SourceSettings } from '../external-redis';
import type { SentinelRelease } from '../release';
import type { CopyProps } from './job-props';

/** Where the Job reads the source server's password and CA certificate. */
const SOURCE_MOUNT: k8s.VolumeMount = {
  name: 'source',
  mountPath: SOURCE_SECRETS_PATH,
  readOnly: true,
};

/**
 * Builds the Job that copies the keys of another server into a release.
 *
 * @throws if a prop is invalid
 */
export function resolveCopy(
  release: SentinelRelease,
  shared: JobSettings,
  props: CopyProps,
): JobManifests {
  const source = props.from._settings;
  const caSecret = props.caSecret && resolveSecretKey(props.caSecret);
  if (caSecret !== undefined && !source.tls)
    refuse({
      prop: 'copy.caSecret',
      reason: 'without TLS, the source presents no certificate',
      got: 'from.tls: false',
      allowed: 'a certificate only if the source uses TLS',
      fix: 'set tls: true on the source, or leave caSecret out',
    });
  if (caSecret === undefined && source.tls)
    refuse({
      prop: 'copy.caSecret',
      reason: 'the official Debian images have no CA certificates to verify the source with',
      allowed: 'a CA certificate if the source uses TLS',
      fix: "put the root certificate of the source's CA in a Secret, and set caSecret: { secret: 'old-ca', key: 'ca.crt' }",
    });
  const volume = sourceVolume(source.passwordSecret, caSecret);
  return jobManifests(release, shared, {
    component: 'copy',
    props,
    folder: 'sentinel/jobs',
    files: [
      'copy.sh',
      'copy-functions.sh',
      'source-options.sh',
      'pieces.lua',
      'copy.lua',
      'lasting-keys.awk',
      'different-counts.awk',
    ],
    fileContents: {
      'pieces.lua': textFile('backup', 'pieces.lua'),
      'source-options.sh': textFile('sentinel', 'source-options.sh'),
    },
    // After an error or a node failure, the next pod continues the copy.
    spec: RETRY_UNLESS_FATAL,
    env: [
      { name: 'SOURCE_HOSTS', value: source.hosts.join(' ') },
      { name: 'SOURCE_PORT', value: String(source.port) },
      { name: 'SOURCE_MASTER_NAME', value: source.masterName ?? '' },
      ...optionsEnv(release, source),
    ],
    // The Job holds a whole element, or a whole key of a module's type, several times over.
    defaultResources: { cpuRequest: '100m', memoryRequest: '64Mi', memoryLimit: '512Mi' },
    volumes: volume ? [volume] : [],
    mounts: volume ? [SOURCE_MOUNT] : [],
    // A NetworkPolicy cannot select the source by its hostname, so all egress is allowed.
    traffic: { destinations: [groupDestination(release.group)], needsAllEgress: true },
  });
}

/** The volume with the source's password and CA certificate; undefined if it has neither. */
function sourceVolume(password?: SecretReference, ca?: SecretReference): k8s.Volume | undefined {
  const sources: k8s.VolumeProjection[] = [];
  if (password) sources.push(secretFile(password, 'password'));
  if (ca) sources.push(secretFile(ca, 'ca.crt'));
  if (sources.length === 0) return undefined;
  return { name: SOURCE_MOUNT.name, projected: { defaultMode: 0o440, sources } };
}

function secretFile({ name, key }: SecretReference, path: string): k8s.VolumeProjection {
  return { secret: { name, items: [{ key, path }] } };
}

/** The variables for source-options.sh. */
function optionsEnv({ engine }: SentinelRelease, source: SourceSettings): k8s.EnvVar[] {
  const login = source.username === undefined ? [] : ['--user', source.username];
  const caFile = `${SOURCE_MOUNT.mountPath}/ca.crt`;
  const format = (target: TlsTarget): string =>
    [...login, ...(source.tls ? tlsOptions(engine, target) : [])].join(' ');
  // Some managed services route connections by SNI. Sentinels name the server only later.
  const [host] = source.hosts;
  const serverName = source.masterName === undefined && !isIP(host) ? host : undefined;
  return [
    { name: 'SOURCE_OPTIONS', value: format({ caFile, serverName, checksName: true }) },
    { name: 'SOURCE_OPTIONS_BY_ADDRESS', value: format({ caFile }) },
  ];
}
