import '../../support/cli/apply'; // first, because it mocks modules of the command line
import { Chart, Testing, YamlOutputType } from 'cdk8s';
import { run } from '../../../cli';
import { Redis } from '../../../lib';
import {
  apply,
  calls,
  cluster,
  flat,
  install,
  secret,
  succeed,
  USERS,
} from '../../support/cli/apply';

test('installs with a random password that is neither an argument nor printed', async () => {
  const { output, stderr } = await succeed();
  const password = atob(secret()['redis-password']);
  expect(password).toMatch(/^[0-9a-f]{48}$/);
  expect(JSON.stringify([output, stderr, calls.map(({ line }) => line)])).not.toMatch(
    new RegExp(`${password}|${btoa(password).slice(0, 40).replaceAll('+', '\\+')}`),
  );
  expect(stderr).toMatch(/Cluster: +prod\nNamespace: +shop/);
  expect(cluster.state.members.map(({ ready }) => ready)).toEqual([true, true, true]);
});

test('adds keys to a Secret, and keeps those that it has', async () => {
  cluster.add('Secret', 'redis', { data: { 'redis-password': btoa('old'), other: btoa('x') } });
  await succeed(USERS);
  expect(secret()).toMatchObject({ 'redis-password': btoa('old'), other: btoa('x') });
  expect(secret()['internal-password']).not.toBe(secret()['exporter-password']);
});

test('copies a password that moves to another Secret', async () => {
  await install();
  await succeed({ auth: { fromSecret: { secret: 'moved' } } });
  expect(cluster.find('Secret', 'moved').data).toEqual(secret());
});

test('installs from a directory with a file for each object', async () => {
  const app = Testing.app({ yamlOutputType: YamlOutputType.FILE_PER_RESOURCE });
  new Redis(new Chart(app, 'data'), 'redis');
  app.synth();
  expect((await run(['apply', app.outdir, '--yes'])).output).toContain('redis in shop is ready');
  expect((await run(['apply', app.outdir, '--yes'])).output).toContain('is up to date');
});

test('an install with a proxy prints both ways to connect', async () => {
  const { output } = await succeed({ proxy: {} });
  expect(output).toMatch(/Host: +redis-master\.shop\.svc:6379\n +Sentinel:/);
});

describe('one server', () => {
  const grown = { members: 3, proxy: {} };

  test('is installed with its host, and without a word about Sentinel', async () => {
    const { output } = await succeed({ members: 1 });
    expect(output).toMatch(/Host: +redis-master\.shop\.svc:6379\n +Password:/);
    expect(output).not.toMatch(/sentinel/i);
  });

  test('grows in one rollout, which cannot be rolled back', async () => {
    await install({ members: 1 });
    cluster.created.length = 0;
    expect((await apply(grown)).code).toBe(2); // clients may still use port 6379 of <name>
    expect((await succeed(grown, ['--yes', '--checked'])).output).toContain('writes stop once');
    expect(cluster.created).toEqual(['redis-1', 'redis-2', 'redis-0']);

    cluster.writes.length = 0;
    const { code, output } = await apply({ members: 1 });
    expect(flat(output)).toMatch(/not possible.*restore it into a new release/);
    expect(code).toBe(2);
    expect(cluster.writes).toEqual([]);
  });

  test('restarts once for a new password, and once to revoke the old one', async () => {
    await install({ members: 1 });
    cluster.created.length = 0;
    expect((await run(['rotate-password', '--yes'])).code).toBe(0);
    expect(cluster.created).toEqual(['redis-0']);
    expect((await run(['rotate-password', '--yes', '--finish'])).code).toBe(0);
    expect(cluster.created).toEqual(['redis-0', 'redis-0']);
  });
});
