import { BackupStore, type RedisProps } from '../../../../lib';
import { resolveBackup } from '../../../../lib/backup';
import { resolveProps } from '../../../../lib/sentinel/resolved-props';
import { find, type Kind, type Manifest, named, podSpec, render } from '../../../support';

const objects = (props: RedisProps): Manifest[] =>
  render({ resources: { redis: { memoryLimit: '2Gi' } }, ...props }, 'redis', 'shop').objects;

const to = BackupStore.s3({
  bucket: 'backups',
  prefix: 'shop',
  endpoint: 'https://minio.example.com',
  region: 'eu',
  secret: 'store',
});

const backup = () =>
  find(objects({ backup: { schedule: '0 2 * * *', to, retention: 3 } }), 'CronJob', 'redis-backup')
    .spec;
const restore = () =>
  find(objects({ restore: { from: to, release: 'old' } }), 'Job', 'redis-restore').spec;

test('a Job runs on the nodes of the release, with the image of rclone that it is given', () => {
  const placement = {
    nodeSelector: { pool: 'data' },
    tolerations: [{ key: 'data', operator: 'Exists' }],
  };
  const backup = {
    schedule: '0 2 * * *',
    to,
    rcloneImage: `registry.example.com/rclone@sha256:${'a'.repeat(64)}`,
  };
  const spec = podSpec(find(objects({ placement, backup }), 'CronJob', 'redis-backup'));
  expect(spec).toMatchObject(placement);
  expect(spec.affinity).toBeUndefined();
  expect(spec.containers[0].image).toContain('registry.example.com/rclone@sha256:');
});

test('a restore loads the file after it was fetched', () => {
  const { initContainers, containers } = restore().template.spec;
  expect(initContainers[0].name).toBe('download');
  expect(containers[0].name).toBe('restore');
  expect(initContainers[0].env).toContainEqual({ name: 'RELEASE', value: 'old' });
});

test('members reach the restore Job by a Service that precedes them, and not the store', () => {
  const all = objects({ restore: { from: to } });
  const position = (kind: Kind, name: string) => all.indexOf(find(all, kind, name));
  expect(position('Service', 'redis-restore')).toBeLessThan(position('StatefulSet', 'redis'));
  const { template } = find(all, 'StatefulSet', 'redis').spec;
  expect(JSON.stringify(template)).not.toContain('store"');
  const { selector } = find(all, 'Service', 'redis-restore').spec;
  expect(find(all, 'Job', 'redis-restore').spec.template.metadata.labels).toMatchObject(selector);
  const ports = [{ port: 6379, protocol: 'TCP' }];
  const members = find(all, 'NetworkPolicy', 'redis').spec;
  expect(members.egress).toContainEqual({
    to: [{ podSelector: { matchLabels: selector } }],
    ports,
  });
  expect(find(all, 'NetworkPolicy', 'redis-restore').spec.ingress).toEqual([
    { from: [{ podSelector: members.podSelector }], ports },
  ]);
});

test('the container that knows the store has no password of redis, and the other way round', () => {
  for (const { initContainers, containers } of [
    backup().jobTemplate.spec.template.spec,
    restore().template.spec,
  ]) {
    for (const container of [...initContainers, ...containers]) {
      const knowsStore = JSON.stringify(container.env).includes('"store"');
      const knowsRedis = JSON.stringify(container.volumeMounts).includes('/run/secrets/redis');
      expect(knowsStore).not.toBe(knowsRedis);
    }
  }
});

test('a volume is mounted only where the file is stored', () => {
  const all = objects({ backup: { schedule: '@daily', to: BackupStore.volume('backups') } });
  const { initContainers, containers, volumes } = podSpec(find(all, 'CronJob', 'redis-backup'));
  expect(volumes).toContainEqual({
    name: 'store',
    persistentVolumeClaim: { claimName: 'backups' },
  });
  const mounts = [...initContainers, ...containers].map(({ volumeMounts }) =>
    volumeMounts.map(({ name }) => name).includes('store'),
  );
  expect(mounts).toEqual([false, true]);
});

test('fails for a name that is too long for a CronJob', () => {
  const add = (length: number) => () =>
    render({ name: 'a'.repeat(length), backup: { schedule: '@daily', to } });
  expect(add(45)).not.toThrow();
  expect(add(46)).toThrow('at most 45 characters with a backup');
});

test('a backup of the default release fails within an hour, even if its pod never starts', () => {
  const { objects } = render({ backup: { schedule: '@daily', to } });
  const { spec } = find(objects, 'CronJob', 'redis-backup').spec.jobTemplate;
  expect(spec.activeDeadlineSeconds).toBeLessThan(3600);
});

test("a restore takes its own namespace's backups, unless it is given another", () => {
  const variable = (namespace?: string) => {
    const job = find(objects({ restore: { from: to, namespace } }), 'Job', 'redis-restore');
    return named(podSpec(job).initContainers[0].env, 'NAMESPACE');
  };
  expect(variable().valueFrom).toMatchObject({ fieldRef: { fieldPath: 'metadata.namespace' } });
  expect(variable('prod').value).toBe('prod');
});

test('the Jobs get only the volume of a module and the init container that fills it', () => {
  const mount = (name: string) => ({ name, mountPath: `/${name}` });
  const filler = (name: string) => ({ name, image: 'files:1', volumeMounts: [mount(name)] });
  const names = ['modules', 'mod'];
  const all = objects({
    backup: { schedule: '@daily', to },
    restore: { from: to },
    redisConfig: { loadmodule: '/modules/json.so' },
    pod: {
      volumes: names.map((name) => ({ name, emptyDir: {} })),
      volumeMounts: names.map(mount),
      initContainers: names.map(filler),
    },
  });
  const users = (list: { name: string }[]) =>
    list.map(({ name }) => name).filter((each) => names.includes(each));
  for (const [job, kind] of [
    ['backup', 'CronJob'],
    ['restore', 'Job'],
  ] as const) {
    const spec = podSpec(find(all, kind, `redis-${job}`));
    const server = named([...spec.initContainers, ...spec.containers], job);
    for (const list of [spec.volumes, spec.initContainers, server.volumeMounts])
      expect(users(list)).toEqual(['modules']);
    expect(spec.initContainers[0].name).toBe('modules');
  }
});

test('a backup takes its name, file names, members and ports from its replica group', () => {
  const { release, members, security, network, files } = resolveProps('redis', 'shop', {});
  const selectorLabels = { ...release.selectorLabels, group: 'a' };
  const group = { name: 'redis-a', memberNames: ['redis-a-0'], selectorLabels, ports: { a: 6379 } };
  const shared = {
    group,
    pod: members.pod,
    placement: members.placement,
    security,
    network,
    files: { ...files.settings, ...files.scripts },
  };
  const props = { schedule: '@daily', to: BackupStore.volume('backups') };
  const dataset = { memoryLimit: 2 ** 30, modules: [], extras: {} };
  const { job, networkPolicy } = resolveBackup(release, shared, props, dataset);
  const { initContainers, containers } = podSpec(job as Manifest);
  expect(job.metadata).toMatchObject({ name: 'redis-a-backup', labels: { group: 'a' } });
  expect(containers[0].env).toContainEqual({ name: 'RELEASE', value: 'redis-a' });
  expect(initContainers[0].env).toContainEqual({
    name: 'MEMBERS',
    value: '$(REDIS_A_0_SERVICE_HOST)',
  });
  expect(networkPolicy?.spec.egress).toEqual([
    {
      to: [{ podSelector: { matchLabels: selectorLabels } }],
      ports: [{ port: 6379, protocol: 'TCP' }],
    },
  ]);
});
