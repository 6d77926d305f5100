import { ENTER, inTerminal } from '../../support/cli/terminal';
import { cliSession, GENTLE } from '../../support/e2e/cli-session';
import { findMaster, type Load, openPlainWriter, readBack } from '../../support/load';
import { until } from '../../support/servers/poll';

// The release `redis` is a standby of the release `east`, which is then lost.

const { release, edit, variant, command, attempt, step } = cliSession();
const countKeys = async (...words: string[]) =>
  Number(await command('cli', ...words, '--', 'DBSIZE'));
let load: Load;

step('`apply` installs a primary and its standby', async () => {
  const networkPolicy = { allowFrom: [{ podsIn: release.namespace }] };
  await command(
    'apply',
    variant('east.yaml', { name: 'east', members: 1, networkPolicy }),
    '--yes',
  );
  const passwordSecret = { secret: 'east', key: 'redis-password' };
  const standby = { from: { server: { host: `east-0.${release.namespace}`, passwordSecret } } };
  await command('apply', edit({ standby }), '--yes');

  const password = atob(await release.field('secret/east', '.data.redis-password'));
  const address = { host: await release.address('east-0'), port: 6379 };
  const connect = () => openPlainWriter(address, { ...release.connection, password });
  load = await release.load({ ...GENTLE, connect });
  await load.steady();
});

step('`promote` refuses while the primary has a master', async () => {
  const { stderr, code } = await attempt('promote', 'redis', '--yes');
  expect(code).toBe(1);
  expect(stderr).toMatch(/^[^\n]*--two-masters[^\n]*\n$/);
});

step('`promote` proposes a copy once the primary is lost, and loses no write', async () => {
  await load.stop();
  const keys = await countKeys('east');
  await until(
    'the standby has caught up',
    30,
    async () => (await countKeys('redis', '--replica')) === keys,
  );
  await release.kubectl('scale statefulset/east --replicas=0');
  await release.kubectl('wait --for=delete pod/east-0 --timeout=90s');

  const { screen, code } = await inTerminal(['promote', 'redis', '-n', release.namespace], {
    keys: [[/confirm\./, `redis${ENTER}`]],
    seconds: 180,
  });
  expect({ screen, code }).toEqual({ screen: expect.stringMatching(/is the master now/), code: 0 });
  expect(screen.match(new RegExp(`^redis-\\d +synced +${keys} +\\S+Z$`, 'gm'))).toHaveLength(3);
  await release.locate();
  await release.settled();
  const master = await findMaster(release.connection);
  expect((await readBack(load.ledger, master, release.connection)).lost).toBe(0);
  expect(await command('promote', 'redis', '--yes')).toContain('is the master already');
});

step('`apply` without the standby setting loses no write', async () => {
  const report = await release.underLoad(
    'the end of a standby',
    () => command('apply', edit({ standby: undefined }), '--yes'),
    GENTLE,
  );
  expect(report).toMatchObject({ isMasterNew: true, lost: 0 });
  expect((await attempt('status', 'redis')).code).toBe(0);
  const master = await findMaster(release.connection);
  expect((await readBack(load.ledger, master, release.connection)).lost).toBe(0);
});
