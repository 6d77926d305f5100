import { BackupStore, ExternalRedis, Peer, type RedisProps } from '../../../lib';
import {
  type Container,
  findPodTemplate,
  type Manifest,
  ofKind,
  refusal,
  render,
} from '../../support';
import { faults } from '../../support/schema';

// What platform teams set on every pod of a release.

const store = BackupStore.volume('backups');

function everything(props: RedisProps, job: object = {}, transfer: object = {}): Manifest[] {
  const { objects } = render({
    proxy: {},
    backup: { schedule: '@daily', to: store, ...job, ...transfer },
    restore: { from: store, ...job, ...transfer },
    copy: { from: ExternalRedis.server({ host: 'old' }), ...job },
    verification: job,
    ...props,
  });
  // The schema of the tests has Jobs, and no CronJobs.
  const asJob = (each: Manifest) =>
    each.kind === 'CronJob'
      ? ({ ...each, kind: 'Job', ...each.spec.jobTemplate } as Manifest)
      : each;
  expect(objects.map(asJob).flatMap(faults)).toEqual([]);
  return objects;
}

const pods = (objects: Manifest[]) => objects.flatMap((each) => findPodTemplate(each)?.spec ?? []);

test("all pods have the service account or their Job's own, and no API token", () => {
  const accounts = (job: object) =>
    pods(everything({ pod: { serviceAccountName: 'redis' } }, job)).map((pod) => {
      expect(pod.automountServiceAccountToken).toBe(false);
      return pod.serviceAccountName;
    });
  expect(accounts({})).toEqual(Array(6).fill('redis'));
  expect(accounts({ serviceAccountName: 'jobs' }).sort()).toEqual([
    ...Array(4).fill('jobs'),
    'redis',
    'redis',
  ]);
});

test('without a service account, all pods name `default`, so that a rollback removes one', () => {
  const accounts = pods(everything({}, {})).map((pod) => pod.serviceAccountName);
  expect(accounts).toEqual(Array(6).fill('default'));
});

test('every container can have the limits that a ResourceQuota demands', () => {
  const resources = { cpuLimit: '1', ephemeralStorageLimit: '2Gi' };
  const objects = everything(
    {
      resources: { redis: resources, sentinel: resources, exporter: resources },
      proxy: { resources },
    },
    { resources },
    { rcloneResources: resources },
  );
  const containers = pods(objects).flatMap((pod) => [
    ...(pod.initContainers ?? []),
    ...pod.containers,
  ]);
  for (const container of containers)
    expect(container).toMatchObject({
      resources: { limits: { cpu: '1', 'ephemeral-storage': '2Gi' } },
    });
});

test("with a scratch volume, no pod writes to its node's disk", () => {
  const scratchVolume = { size: '5Gi', storageClassName: 'fast' };
  const volumes = pods(everything({}, {}, { scratchVolume })).flatMap((pod) => pod.volumes);
  expect(volumes.filter(({ emptyDir }) => emptyDir && emptyDir.medium !== 'Memory')).toEqual([]);
  const claims = volumes.flatMap(({ ephemeral }) => ephemeral?.volumeClaimTemplate.spec ?? []);
  expect(claims).toMatchObject(
    Array(2).fill({ storageClassName: 'fast', resources: { requests: { storage: '5Gi' } } }),
  );
});

test('an egress rule adds its destination and DNS to every policy, and nothing else', () => {
  const policies = (props: RedisProps) => ofKind(everything(props), 'NetworkPolicy');
  const allowTo = [{ to: [Peer.addresses('192.0.2.0/24')], ports: [3100], udpPorts: [8125] }];
  const rule = {
    to: [{ ipBlock: { cidr: '192.0.2.0/24' } }],
    ports: [
      { port: 3100, protocol: 'TCP' },
      { port: 8125, protocol: 'UDP' },
    ],
  };
  const dns = {
    ports: [53, 5353].flatMap((port) => ['UDP', 'TCP'].map((protocol) => ({ port, protocol }))),
  };
  expect(policies({ networkPolicy: { allowTo } }).map(({ spec }) => spec)).toEqual(
    policies({}).map(({ spec }) => ({ ...spec, egress: [...spec.egress, rule, dns] })),
  );
});

test('only the container that talks to S3 gets the identity of the pod, and may reach STS', () => {
  const to = BackupStore.s3({
    bucket: 'backups',
    roleArn: 'arn:aws:iam::111122223333:role/backup',
  });
  const rendered = render({ backup: { schedule: '@daily', to, serviceAccountName: 'backup' } });
  const { metadata, spec } = rendered.object('CronJob', 'redis-backup').spec.jobTemplate.spec
    .template;
  const containers = [...spec.initContainers, ...spec.containers];
  const isRclone = ({ image }: Container) => image.includes('rclone');
  expect(containers.filter((each) => JSON.stringify(each).includes('/token'))).toEqual(
    containers.filter(isRclone),
  );
  expect(metadata.annotations['eks.amazonaws.com/skip-containers'].split(',')).toEqual(
    containers.filter((each) => !isRclone(each)).map(({ name }) => name),
  );
  expect(rendered.object('NetworkPolicy', 'redis-backup').spec.egress).toContainEqual({});
});

test('Jobs with a volume store reach only the members, unless they push metrics', () => {
  const egress = (name: string, more = {}) =>
    render({ backup: { schedule: '@daily', to: store, ...more }, restore: { from: store } }).object(
      'NetworkPolicy',
      name,
    ).spec.egress;
  const toMembers = egress('redis').slice(0, 1);
  expect(egress('redis-backup')).toEqual(toMembers);
  expect(egress('redis-restore')).toEqual(toMembers);
  expect(egress('redis-backup', { pushgateway: 'http://push:9091' })).toEqual([{}]);
});

test.each([
  [{ roleArn: 'arn:aws:iam::1:role/backup' }, /got "arn:aws:iam::1:role\/backup"/],
  [{ endpoint: 'http://minio', caSecret: { secret: 'ca', key: 'ca.crt' } }, /no effect/],
])('an S3 store with a Secret refuses %j', (props, message) => {
  const s3 = () => BackupStore.s3({ bucket: 'backups', secret: 's3', ...props });
  expect(refusal(s3)).toMatch(message);
});
