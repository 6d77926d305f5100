import { run } from '../../../../cli';
import { BackupStore, ClaimRetention, type RedisProps, RedisStorage, Tls } from '../../../../lib';
import { type Manifest, render } from '../../../support';
import { labels, statefulSet } from '../../../support/cli/cluster';
import { failed, fakeKubectl, forbidden } from '../../../support/cli/kubectl';
import { DATA, namespace, object } from '../../../support/cli/uninstall';

const FULL = {
  tls: Tls.fromSecret('tls'),
  proxy: {},
  backup: { schedule: '0 2 * * *', to: BackupStore.volume('backups') },
};

test('keeps and lists the data and the Secrets, and can delete them later', async () => {
  const { script, left } = namespace(FULL);
  fakeKubectl(script);
  expect((await run(['uninstall', '--dry-run'])).stderr).toMatch(/^The data stays/);
  const { output } = await run(['uninstall', '--yes']);
  expect(left()).toEqual([...DATA, 'secret/redis', 'secret/tls']);
  for (const each of [...left(), 'persistentvolumeclaim/backups'])
    expect(output).toContain(`  ${each}: `);
  expect((await run(['uninstall', '--yes', '--delete-data'])).stderr).toMatch(
    /^The data is deleted/,
  );
  expect(left()).toEqual(['secret/tls']);
});

test("never touches another release's objects", async () => {
  const metadata = { labels: { 'cdk8s-redis-ha/release': 'other' } };
  const { script, left } = namespace({}, [
    ...render({}, 'other', 'shop').objects,
    object('PersistentVolumeClaim', 'data-other-0', { metadata }),
    object('Secret', 'other-unused', { metadata }),
  ]);
  const others = left().filter((each) => each.includes('other'));
  fakeKubectl(script);
  await run(['uninstall', 'redis', '--yes']);
  await run(['uninstall', 'redis', '--yes', '--delete-data']);
  expect(left()).toEqual(['secret/tls', ...others]);
});

test("--delete-data spares a backup PVC that is named like a member's", async () => {
  const backup = { ...FULL.backup, to: BackupStore.volume('data-redis-shard0-0') };
  const claim = object('PersistentVolumeClaim', 'data-redis-shard0-0', {
    metadata: { labels: {} },
  });
  const { script, left } = namespace({ backup }, [claim]);
  fakeKubectl(script);
  await run(['uninstall', '--yes', '--delete-data']);
  expect(left()).toEqual(['secret/tls', 'persistentvolumeclaim/data-redis-shard0-0']);
});

test.each(['secrets', 'daemonsets'])('keeps the Secrets if it may not list %s', async (kind) => {
  const certificate = object('Certificate', 'redis', { spec: { secretName: 'tls' } });
  const { script, left } = namespace({}, [certificate]);
  fakeKubectl((call) => (call.args[1].includes(kind) ? forbidden('list', kind) : script(call)));
  await run(['uninstall', '--yes', '--delete-data']);
  expect(left()).toEqual(['secret/redis', 'secret/tls']);
});

test('a PVC that Kubernetes would delete with its owner does not count as kept', async () => {
  const metadata = { ownerReferences: [{ kind: 'StatefulSet', name: 'redis' }] };
  const owned = (name: string) =>
    namespace({}, [object('PersistentVolumeClaim', name, { metadata })]);
  const { script, left } = owned('data-redis-1');
  fakeKubectl(script);
  expect((await run(['uninstall', '--yes'])).code).toBe(1);
  expect(left()).toContain('statefulset/redis');
  // A removed member has only an outdated copy, and no pod that could release it.
  fakeKubectl(owned('data-redis-3').script);
  expect(await run(['uninstall', '--yes'])).not.toHaveProperty('code');
});

const env = [{ valueFrom: { secretKeyRef: { name: 'redis', key: 'redis-password' } } }];
const app = object('Deployment', 'app', {
  metadata: { labels: {} },
  spec: { template: { spec: { containers: [{ env }] } } },
});

test.each([
  { name: 'no other objects', others: [], expected: ['secret/tls'] },
  {
    name: 'an application that uses the Secret',
    others: [app],
    expected: ['secret/redis', 'secret/tls', 'deployment/app'],
  },
  {
    name: 'the PVC of a shard',
    others: [object('PersistentVolumeClaim', 'data-redis-shard10-1')],
    expected: ['secret/tls'],
  },
  {
    name: 'a PVC of backups',
    others: [object('PersistentVolumeClaim', 'backups')],
    expected: ['secret/tls', 'persistentvolumeclaim/backups'],
  },
])(
  '--delete-data spares backups and what others may use, with $name',
  async ({ others, expected }) => {
    const { script, left } = namespace(FULL, others);
    fakeKubectl(script);
    await run(['uninstall', '--yes', '--delete-data']);
    expect(left()).toEqual(expected);
  },
);

test("--delete-data never deletes the user's own Secret, in one run or in two", async () => {
  for (const runs of [[['--delete-data']], [[], ['--delete-data']]]) {
    const { script, left } = namespace({}, [], []);
    fakeKubectl(script);
    const results = [];
    for (const words of runs) results.push(await run(['uninstall', '--yes', ...words]));
    expect(results[0].output).toContain('secret/redis: apply did not create it');
    expect(left()).toEqual(['secret/redis', 'secret/tls']);
  }
});

test('a later --delete-data finds the Secret that cert-manager issued', async () => {
  const certificate = object('Certificate', 'redis', { spec: { secretName: 'tls' } });
  const { script, left } = namespace({}, [certificate]);
  fakeKubectl(script);
  await run(['uninstall', '--yes']);
  expect(left()).toContain('secret/tls');
  await run(['uninstall', '--yes', '--delete-data']);
  expect(left()).toEqual([]);
});

// The last member would otherwise wait for a successor until its grace period ends.
test.each<[RedisProps, boolean]>([
  [{}, true],
  [{ storage: RedisStorage.emptyDir() }, false],
  [{ redisConfig: { appendonly: false } }, false],
])('with %j, the stopping pods still have their Services: %s', async (props, expected) => {
  const { script, left } = namespace(props);
  let whileStopping: string[] = [];
  fakeKubectl((call) => {
    if (call.args[1] === 'pods') whileStopping = left();
    return script(call);
  });
  await run(['uninstall', '--yes', '--delete-data']);
  expect(whileStopping.includes('service/redis-0')).toBe(expected);
  expect(whileStopping).toContain('networkpolicy/redis');
  expect(left()).toEqual(['secret/tls']);
});

test('goes on after an interruption', async () => {
  const { script, left } = namespace();
  let isAway = true;
  fakeKubectl((call) => (isAway && call.args[1] === 'pods' ? failed('gone') : script(call)));
  expect((await run(['uninstall', '--yes', '--delete-data'])).code).toBe(1);
  expect(left()).not.toContain('statefulset/redis');
  isAway = false;
  await run(['uninstall', '--yes', '--delete-data']);
  expect(left()).toEqual(['secret/tls']);
});

test('keeps the NetworkPolicy of a pod on a lost node, and says why it stops', async () => {
  const { script, left } = namespace();
  fakeKubectl((call) => {
    if (call.args[1] !== 'pods') return script(call);
    jest.spyOn(Date, 'now').mockReturnValue(Date.now() + 3_600_000);
    return [object('Pod', 'redis-1', { spec: { nodeName: 'n2' } })];
  });
  expect((await run(['uninstall', '--yes'])).stderr).toMatch(
    /redis-1 does not stop; when its node n2 .*\n$/,
  );
  expect(left()).toContain('networkpolicy/redis');
});

const deleting = RedisStorage.persistentVolumeClaim({
  size: '8Gi',
  retentionWhenDeleted: ClaimRetention.DELETE,
});
const ofCache = object('Service', 'cache', {
  metadata: { labels: { 'cdk8s-redis-ha/release': 'cache' } },
});

/** A pod that an interrupted apply has not replaced. */
const cache = render({ redisConfig: { appendonly: 'no' } }, 'redis', 'shop');
const oldPod = object('Pod', 'redis-0', {
  metadata: { labels: { ...labels, 'controller-revision-hash': 'old' } },
  spec: cache.pod,
});
const newer = object('StatefulSet', 'redis', statefulSet('shop', {}, { topology: 'ring' }));
const doomed = object('PersistentVolumeClaim', 'data-redis-1', {
  metadata: { deletionTimestamp: 'now' },
});

test.each<{
  name: string;
  words: string[];
  props: RedisProps;
  others: Manifest[];
  message: string;
}>([
  {
    name: 'while an old pod runs without persistence',
    words: ['-y'],
    props: {},
    others: [oldPod, cache.configMap],
    message: 'persistence is off',
  },
  {
    name: 'while a PVC is being deleted',
    words: ['-y'],
    props: {},
    others: [doomed],
    message: 'data-redis-1 is being deleted',
  },
  {
    name: 'if the data is in an emptyDir',
    words: ['-y'],
    props: { storage: RedisStorage.emptyDir() },
    others: [],
    message: 'would be lost',
  },
  {
    name: 'if the PVCs would be deleted with the StatefulSet',
    words: ['-y'],
    props: { storage: deleting },
    others: [],
    message: 'would be lost',
  },
  {
    name: 'if persistence is off',
    words: ['-y'],
    props: { redisConfig: { appendonly: 'no' } },
    others: [],
    message: 'would be lost',
  },
  {
    name: 'if Flux manages the release',
    words: ['-y'],
    props: { labels: { 'kustomize.toolkit.fluxcd.io/name': 'a' } },
    others: [],
    message: 'Flux manages redis',
  },
  {
    name: 'if Helm manages the release',
    words: ['-y'],
    props: { labels: { 'meta.helm.sh/release-name': 'a' } },
    others: [],
    message: 'Helm manages redis',
  },
  {
    name: 'for an unknown topology',
    words: ['-y', '--delete-data'],
    props: {},
    others: [newer],
    message: 'ring',
  },
  {
    name: 'if there are several releases',
    words: ['-y'],
    props: {},
    others: [ofCache],
    message: 'specify one of redis, cache',
  },
  {
    name: 'in a dry run',
    words: ['-y', '--delete-data', '--dry-run'],
    props: {},
    others: [],
    message: 'dry run',
  },
  {
    name: 'without a terminal to confirm',
    words: [],
    props: {},
    others: [],
    message: 'without a terminal',
  },
])('deletes nothing $name', async ({ words, props, others, message }) => {
  const { script, left } = namespace(props, others);
  const before = left();
  fakeKubectl(script);
  expect((await run(['uninstall', ...words])).stderr).toContain(message);
  expect(left()).toEqual(before);
});

test('deletes nothing unless it may delete everything', async () => {
  const { script, left } = namespace();
  const before = left();
  fakeKubectl((call) =>
    /^delete.*service\//.test(call.line) ? forbidden('delete', 'services') : script(call),
  );
  expect((await run(['uninstall', '-y'])).code).toBe(1);
  expect(left()).toEqual(before);
});
