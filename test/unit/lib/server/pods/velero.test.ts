import { BackupStore, Redis, RedisCluster, type RedisProps } from '../../../../../lib';
import { createChart, findPodTemplate, render } from '../../../../support';

const EXCLUDES = 'backup.velero.io/backup-volumes-excludes';

test('Velero skips the copy of the passwords in members, the manager and all Jobs', () => {
  const backup = { schedule: '@daily', to: BackupStore.volume('backups') };
  const chart = createChart('shop');
  new Redis(chart, 'redis', { backup });
  new Redis(chart, 'one', { members: 1, restore: { from: backup.to }, verification: {} });
  new RedisCluster(chart, 'shards', { backup });
  const pods = chart.toJson().flatMap((object) => findPodTemplate(object) ?? []);
  expect(pods).toHaveLength(10);
  for (const { metadata, spec } of pods) {
    const inMemory = spec.volumes.filter(({ emptyDir }) => emptyDir?.medium === 'Memory');
    expect(inMemory.map(({ name }) => name)).toEqual([metadata.annotations?.[EXCLUDES]]);
  }
});

test.each<[RedisProps, string]>([
  [{ pod: { annotations: { [EXCLUDES]: 'data,logs' } } }, 'data,logs,run'],
  [{ annotations: { [EXCLUDES]: 'data' } }, 'data,run'],
  [{ pod: { annotations: { [EXCLUDES]: 'run,data' } } }, 'run,data'],
  [{ pod: { annotations: { [EXCLUDES]: '' } } }, 'run'],
])("the user's own exclusions stay: %j", (props, expected) => {
  expect(render(props).statefulSet.template.metadata.annotations[EXCLUDES]).toBe(expected);
});
