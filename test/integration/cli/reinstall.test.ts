import '../../support/cli/apply'; // first, because it mocks modules of the command line
import { run } from '../../../cli';
import {
  apply,
  cluster,
  DOUBLED,
  install,
  interrupt,
  SNAPSHOTS,
  sabotage,
  sized,
} from '../../support/cli/apply';

async function uninstall() {
  sabotage.override = () => {
    if (!cluster.find('StatefulSet', 'redis')) cluster.remove(...cluster.all('Pod'));
    return false;
  };
  expect((await run(['uninstall', '--yes'])).code).toBeUndefined();
  sabotage.override = undefined;
}

test('an uninstall during an update does not vouch for the settings of the data', async () => {
  await install();
  await interrupt(SNAPSHOTS, /^apply/);
  cluster.tick();
  await uninstall();
  expect((await apply(SNAPSHOTS)).stderr).toContain('add --checked');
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
])('a reinstall with %j is compared with the kept data', async (settings, refusal) => {
  await install();
  await uninstall();
  const { code, stderr } = await apply(settings);
  expect(code).toEqual(refusal && 2);
  expect(stderr).toEqual(expect.stringMatching(refusal ?? /Install redis/));
});
