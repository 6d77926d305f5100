import { selects } from '../../../../../cli/kube';
import { helperJob } from '../../../../../cli/operations/backup/helper-objects';
import { BackupStore, ExternalRedis, type RedisProps, RedisStorage } from '../../../../../lib';
import { find, ofKind, refusal, render } from '../../../../support';

const store = BackupStore.volume('backups');
const backup = { schedule: '@daily', to: store };
const copy = { from: ExternalRedis.server({ host: 'old' }) };

describe.each([
  [
    'a backup, a restore and a verification',
    { backup, restore: { from: store }, verification: {} },
  ],
  ['a copy', { copy }],
])('one server with %s', (_, jobs) => {
  it("renders Sentinel's port nowhere", () => {
    expect(JSON.stringify(render({ members: 1, ...jobs }).objects)).not.toContain('26379');
  });
});

it.each<[string, RedisProps]>([
  ['an emptyDir', { storage: RedisStorage.emptyDir({ sizeLimit: '8Gi' }) }],
  ['no persistence', { redisConfig: { appendonly: false } }],
])('a restore with %s needs several members', (_, props) => {
  const restores = (members: number) => render({ ...props, members, restore: { from: store } });
  expect(refusal(() => restores(1))).toMatch('restore: removing');
  restores(3);
});

it("no Service of one server selects the helper pod of the command line's restore", () => {
  const { objects } = render({ members: 1 });
  const { template } = find(objects, 'StatefulSet').spec;
  const server = { connectsToMembers: false };
  const plan = { template, container: 'redis', scratch: 'data', server };
  const { labels } = helperJob({ name: 'redis' }, 'redis-helper', plan).spec.template.metadata;
  const selecting = ofKind(objects, 'Service')
    .filter(({ spec }) => selects({ matchLabels: spec.selector }, labels))
    .map(({ metadata }) => metadata.name);
  expect(selecting).toEqual([]);
});
