import '../../support/cli/apply'; // first, because it mocks modules of the command line
import { join } from 'node:path';
import { run } from '../../../cli';
import { Session } from '../../../cli/session';
import {
  apply,
  CACHE,
  clock,
  cluster,
  DOUBLED,
  file,
  flat,
  folder,
  install,
  interrupt,
  inventory,
  sabotage,
  sizes,
  succeed,
  USERS,
} from '../../support/cli/apply';

test.each([
  ['redis-config', 'all pods run', undefined],
  ['redis-config', 'a pod waits for it', 'redis-0'],
  ['redis-scripts', 'all pods run', undefined],
  ['redis-scripts', 'a pod waits for it', 'redis-0'],
])('brings back a deleted %s while %s, and restarts nothing', async (name, _, haltedPod) => {
  await install();
  const findAll = () =>
    cluster.all('ConfigMap').filter(({ metadata }) => metadata.name.startsWith(name));
  const [configMap] = findAll();
  cluster.remove(configMap);
  cluster.haltedPod = haltedPod;
  cluster.tick();
  sabotage.override = () => {
    if (cluster.find('ConfigMap', configMap.metadata.name)) cluster.haltedPod = undefined;
    return false;
  };
  cluster.created.length = 0;
  await succeed();
  expect(findAll()).toMatchObject([{ data: configMap.data }]);
  expect(cluster.created).toEqual([]);
});

test('a deleted ConfigMap is not blamed on "persistence, a restart of all pods"', async () => {
  const secured = { tls: { fromSecret: 'redis-tls' } };
  const changed = { ...secured, redisConfig: { timeout: 900 } };
  cluster.add('Secret', 'redis-tls', {
    data: { 'tls.crt': 'YQ==', 'tls.key': 'YQ==', 'ca.crt': 'YQ==' },
  });
  await install(secured);
  const [configMap] = cluster.all('ConfigMap');
  cluster.remove(configMap);
  const refusal = {
    code: 2,
    stderr: expect.stringContaining(`the ConfigMap ${configMap.metadata.name} is missing`),
  };
  expect(await apply(changed)).toMatchObject(refusal);
  expect(await run(['diff', file])).toMatchObject(refusal);
  expect(cluster.writes).toEqual([]);
  await succeed(secured);
  await succeed(changed);
});

const CHECKED = ['--yes', '--checked'];

describe('an interruption, and then another file:', () => {
  test.each<[RegExp, object]>([
    [/add --checked/, { ...DOUBLED, redisConfig: { databases: 4 } }],
    [/is not possible/, { ...DOUBLED, members: 1 }],
    [/add --checked/, { storage: { emptyDir: {} } }],
  ])('pods without their StatefulSet get every verdict: %s', async (message, settings) => {
    cluster.canExpand = true;
    await install();
    await interrupt(DOUBLED, /--cascade=orphan/);
    expect(await apply(settings)).toMatchObject({
      code: 2,
      stderr: expect.stringMatching(message),
    });
    expect(cluster.writes).toEqual([]);
  });

  test('pods without their StatefulSet cannot be removed', async () => {
    await install({ members: 5 });
    cluster.remove(...cluster.all('StatefulSet'));
    expect((await apply()).stderr).toContain('previous number of members');
    expect(cluster.writes).toEqual([]);
  });

  test('pods without their StatefulSet do not go on without their master', async () => {
    await install({ members: 5 });
    cluster.master = 'redis-4';
    cluster.remove(...cluster.all('StatefulSet'), ...cluster.all('Pod').slice(3));
    expect((await apply()).code).toBe(2);
    expect(cluster.writes).toEqual([]);
  });

  test('pods without their StatefulSet get the manual steps, also from diff', async () => {
    await install();
    await interrupt(DOUBLED, /--cascade=orphan/);
    await succeed({ redisConfig: { databases: 4 } }, ['--dry-run']);
    expect((await run(['diff', file])).output).toContain('/rewrite-the-data-files');
  });

  test('the steps of every running revision count', async () => {
    const older = { engine: { redis: '8.0.6' } };
    await install({ redisConfig: { hz: 20 } });
    await interrupt({ ...older, redisConfig: { databases: 32 } }, /^apply/);
    for (let tick = 0; tick < 4; tick++) cluster.tick();
    const { output } = await succeed(older, ['--dry-run']);
    expect(output).toMatch(/Stop using the databases.*Stop using the commands/s);
  });

  test('unavailable members speak against another update, but not against a rollback', async () => {
    await install();
    const previous = join(folder, 'previous.k8s.yaml');
    await run(['synth', file, '--output', previous]);
    await interrupt({ redisConfig: { hz: 20 } }, /^apply/);
    cluster.tick();
    const frozen = jest.spyOn(cluster, 'tick').mockImplementation();
    Object.assign(cluster.find('StatefulSet', 'redis').status, { availableReplicas: 1 });
    expect((await run(['diff', file])).code).toBe(2);
    expect((await run(['diff', previous])).code).toBe(0);
    frozen.mockRestore();
    await succeed();
  });

  test('an abandoned scale-down gets its min-replicas-to-write back', async () => {
    await install({ members: 5 });
    await interrupt({}, /redis-2 .*min-replicas-to-write/);
    expect([...cluster.settings.values()]).toEqual(['1', '1', '1']);
    await succeed({ members: 5 });
    expect([...cluster.settings.values()]).toEqual(['2', '2', '2']);
  });

  test('after rollout undo, a new member that became the master is not just removed', async () => {
    await install({ members: 1 });
    const { template } = cluster.find('StatefulSet', 'redis').spec;
    const manifests = join(folder, 'single.k8s.yaml');
    await run(['synth', file, '--output', manifests]);
    await interrupt({}, /^apply/);
    while (cluster.master === 'redis-0') cluster.tick();
    const { spec, status } = cluster.find('StatefulSet', 'redis');
    spec.template = template; // the number of replicas stays
    Object.assign(status, { updateRevision: status.currentRevision, replicas: 3 });
    expect((await run(['diff', manifests])).code).toBe(2);
    expect((await apply({ members: 1 })).stderr).toContain('is not possible');
  });

  test.each([{}, CACHE])(
    'a rollback is not applied if the rollout went on during the question: %j',
    async (settings) => {
      await install({ ...settings, members: 1 });
      await interrupt(settings, /^apply/);
      cluster.tick();
      const confirm = jest.spyOn(Session.prototype, 'confirm').mockImplementation(async () => {
        while (cluster.master === 'redis-0') cluster.tick();
        return true;
      });
      const { code } = await apply({ ...settings, members: 1 }, []);
      expect(confirm).toHaveBeenCalled();
      confirm.mockRestore();
      expect(code).toBe(2);
      expect(cluster.writes).toEqual([]);
      expect(cluster.violations).toEqual([]);
    },
  );

  test('a confirmed change is applied if its steps are still the same', async () => {
    await install();
    const confirm = jest.spyOn(Session.prototype, 'confirm').mockResolvedValue(true);
    await succeed({ ...USERS, ...DOUBLED }, []).finally(() => confirm.mockRestore());
    expect(sizes()).toEqual(['2Gi', '2Gi', '2Gi']);
  });

  test('a PVC that is being deleted does not become the only copy', async () => {
    await install();
    await interrupt(DOUBLED, /delete persistentvolumeclaim/);
    expect((await apply(USERS)).stderr).toContain('data-redis-2 is being deleted');
    expect(cluster.writes).toEqual([]);
  });

  test('pods that still have no password are not exposed', async () => {
    await install({ auth: { none: {} } });
    await interrupt({}, /^apply/);
    const { stderr } = await apply({ services: { client: { type: 'NodePort' } } });
    expect(stderr).toContain('is not possible');
    expect(cluster.writes).toEqual([]);
  });
});

test.each([
  [{ members: 3 }, DOUBLED],
  [{ members: 1 }, {}],
])('a stuck upgrade of %j names its cause, and the previous file heals it', async (from, to) => {
  await install(from);
  // A volume that was replaced together with the first pod stays larger.
  const read = () => inventory().filter((each) => !each.includes('data-redis-2'));
  const before = read();
  const { stderr, code } = await apply({ ...from, ...to, engine: { redis: '8.6.99' } }, CHECKED);
  expect(stderr).toMatch(
    /stuck at redis-\d: no such image\n.*\n.* apply PREVIOUS_FILE -n shop`\n$/,
  );
  expect(code).toBe(1);
  const { output } = await succeed(from);
  expect(flat(output)).toMatch(/repaired: redis-\d.*redis:8.6.99 -> \S*redis:8.2.13.* is ready/);
  expect(read()).toEqual(before);
});

test('the last file that worked heals two stuck upgrades in a row', async () => {
  await install();
  const before = inventory();
  for (const redis of ['8.2.99', '8.6.99'])
    expect((await apply({ engine: { redis } }, CHECKED)).code).toBe(1);
  await succeed();
  expect(inventory()).toEqual(before);
});

test('the previous file is refused once its engine cannot read the data', async () => {
  await install();
  await succeed({ engine: { redis: '8.6.2' } }, CHECKED);
  cluster.writes.length = 0;
  expect(await apply()).toMatchObject({
    code: 2,
    output: expect.stringContaining('cannot read the data'),
  });
  expect(cluster.writes).toEqual([]);
});

test('a stuck install without lasting data is told how uninstall accepts it', async () => {
  const { stderr } = await apply({
    engine: { redis: '8.6.99' },
    storage: { persistentVolumeClaim: { size: '1Gi', retentionWhenDeleted: 'Delete' } },
  });
  expect(stderr).toContain('uninstall redis --delete-data -n shop');
});

test('a server that never starts ends the wait long before the timeout', async () => {
  await install();
  cluster.haltedPod = 'redis-2';
  const begin = clock;
  expect((await apply({ redisConfig: { hz: 20 } })).stderr).toContain('stuck at redis-2');
  expect(clock - begin).toBeLessThan(180_000);
});
