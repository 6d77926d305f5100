import '../../support/cli/apply'; // first, because it mocks modules of the command line
import { run } from '../../../cli';
import {
  apply,
  cluster,
  DOUBLED,
  diff,
  flat,
  install,
  interrupt,
  SNAPSHOTS,
  SOURCE,
  sabotage,
  sized,
} from '../../support/cli/apply';
import { runWithStub } from '../../support/cli/script';

async function uninstall() {
  sabotage.override = () => {
    if (!cluster.find('StatefulSet', 'redis')) cluster.remove(...cluster.all('Pod'));
    return false;
  };
  expect((await run(['uninstall', '--yes'])).code).toBeUndefined();
  sabotage.override = undefined;
}

async function runScript(settings: object) {
  const { status, changes } = runWithStub((await diff(settings, '--script')).output, 'sh');
  return { status, hasApplied: changes.some((line) => line.startsWith('apply')) };
}

test('an uninstall during an update does not vouch for the settings of the data', async () => {
  await install();
  await interrupt(SNAPSHOTS, /^apply/);
  cluster.tick();
  await uninstall();
  expect((await apply(SNAPSHOTS)).stderr).toContain('add --checked');
  expect((await diff(SNAPSHOTS)).code).toBe(2);
  expect(await runScript(SNAPSHOTS)).toEqual({ status: 2, hasApplied: false });
});

test('a reinstall waits for its members before it replaces their volumes', async () => {
  await install();
  await uninstall();
  const { stderr } = await apply(DOUBLED);
  expect(stderr).toMatch(/Waiting for the pods.*Replacing the volumes/s);
});

test.each<[object, RegExp | undefined]>([
  [{}, undefined],
  [{ engine: { redis: '8.6.2' }, ...sized('320Mi', '1Gi') }, undefined],
  [{ engine: { redis: '8.0.6' } }, /redis 8.2.13/],
  [{ engine: { valkey: '9.1.5' } }, /redis 8.2.13/],
  [sized('192Mi', '1Gi'), /maxmemory/],
  [SNAPSHOTS, /persistence: aof/],
  [{ redisConfig: { databases: 4 } }, /databases: 16/],
  [{ redisConfig: { 'rename-command FLUSHALL': '' } }, /disabled commands/],
  [{ modules: ['JSON'] }, /modules/],
  [{ pod: { securityContext: { runAsUser: 1001 } } }, /user ID/],
  [{ members: 1 }, /data-redis-1, data-redis-2 held/],
  [{ migration: SOURCE }, /overwrite/],
])('a reinstall with %j is compared with the kept data', async (settings, refusal) => {
  await install();
  await uninstall();
  const compared = await diff(settings);
  expect([compared.code, flat(compared.output)]).toEqual([
    refusal ? 2 : 0,
    expect.stringMatching(refusal ?? /data-redis-0/),
  ]);
  expect(await runScript(settings)).toEqual({ status: compared.code, hasApplied: !refusal });
  const { code, stderr } = await apply(settings);
  expect(code).toEqual(refusal && 2);
  expect(flat(stderr)).toEqual(expect.stringMatching(refusal ?? /Install redis/));
});
