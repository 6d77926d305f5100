import { defaultImage } from '../../../lib/core/images';
import type { SentinelRelease } from './sentinel-release';

/**
 * Starts the pod `s3` next to a release. It serves /data/backups as a bucket, and checks
 * signatures.
 *
 * @returns `backup.to` for a release file
 */
export async function s3Store(release: SentinelRelease): Promise<object> {
  const labels = { app: 's3' };
  const serve =
    'mkdir /data/backups && exec rclone serve s3 /data --addr :9000 --auth-key key-id,secret-key';
  const container = {
    name: 's3',
    image: defaultImage('rclone'),
    command: ['sh', '-c', serve],
    env: [{ name: 'HOME', value: '/tmp' }],
    volumeMounts: [{ name: 'data', mountPath: '/data' }],
    securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
  };
  const spec = {
    containers: [container],
    volumes: [{ name: 'data', emptyDir: {} }],
    terminationGracePeriodSeconds: 1,
    securityContext: {
      runAsNonRoot: true,
      runAsUser: 1000,
      seccompProfile: { type: 'RuntimeDefault' },
    },
  };
  await release.kubectl(
    'create -f -',
    { apiVersion: 'v1', kind: 'Pod', metadata: { name: 's3', labels }, spec },
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 's3' },
      spec: { selector: labels, ports: [{ port: 9000 }] },
    },
    {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'NetworkPolicy',
      metadata: { name: 's3' },
      spec: { podSelector: { matchLabels: labels }, ingress: [{}] },
    },
    {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: 'redis-store' },
      stringData: { 'access-key-id': 'key-id', 'secret-access-key': 'secret-key' },
    },
  );
  const endpoint = `http://s3.${release.namespace}:9000`;
  return { s3: { bucket: 'backups', prefix: 'redis', endpoint, secret: 'redis-store' } };
}
