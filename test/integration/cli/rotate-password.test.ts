import '../../support/cli/apply'; // first, because it mocks modules of the command line
import { run } from '../../../cli';
import {
  advanceClock,
  apply,
  CACHE,
  calls,
  cluster,
  install,
  installMigration,
  sabotage,
  secret,
  USERS,
  verbs,
} from '../../support/cli/apply';
import { failed } from '../../support/cli/kubectl';

describe.each([
  ['default', {}, 'redis-password'],
  ['app', USERS, 'redis-password'],
  ['default', USERS, 'internal-password'],
])('rotate-password %s with %j', (user, settings, key) => {
  const rotate = (...flags: string[]) => run(['rotate-password', user, '--yes', ...flags]);
  const accepted = () =>
    cluster.all('Pod').map((pod) => cluster.passwordsOf(pod)[user].filter(Boolean));

  test('locks nobody out, even if it is interrupted at any write', async () => {
    await install(settings);
    const [installed, old] = [JSON.stringify(cluster.objects), secret()[key]];
    const lockouts: string[] = [];
    let isRevoking = false;
    sabotage.override = ({ line }) => {
      const members = user === 'default' ? accepted().map(([first]) => first) : [];
      const inUse = [secret()[key], ...members, ...(isRevoking ? [] : [old])];
      if (accepted().some((own) => inUse.some((each) => !own.includes(each)))) lockouts.push(line);
      if (cluster.state.members.filter(({ ready }) => !ready).length > 1) lockouts.push(line);
      return false;
    };
    for (let count = 1; count <= 9; count++) {
      cluster.objects = JSON.parse(installed);
      for (const flags of [[], ['--finish']]) {
        isRevoking = flags.length > 0;
        [cluster.writes.length, sabotage.lastWrite] = [0, count];
        const { code } = await rotate(...flags);
        sabotage.lastWrite = Number.POSITIVE_INFINITY;
        if (code) expect(await rotate(...flags)).toMatchObject({ code: 0 });
      }
      expect(secret()[key]).not.toBe(old);
      expect(accepted()).toEqual(Array(3).fill([secret()[key]]));
      expect(JSON.stringify(calls.map(({ line }) => line))).not.toContain(atob(secret()[key]));
    }
    expect(lockouts).toEqual([]);
  });

  test('does not revoke a password that a pod still uses', async () => {
    await install(settings);
    await rotate();
    Object.assign(cluster.find('Secret', 'redis').metadata, {
      managedFields: [{ time: '2026-12-24T02:00:00Z' }],
    });
    const env = [{ valueFrom: { secretKeyRef: { name: 'redis', key } } }];
    const containerStatuses = [{ state: { running: { startedAt: '2026-12-24T01:00:00Z' } } }];
    const pod = {
      metadata: { name: 'orders' },
      spec: { containers: [{ env }] },
      status: { containerStatuses },
    };
    cluster.first = { '^get pods --output': [pod] };
    cluster.writes.length = 0;
    expect(await rotate('--finish')).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('orders'),
    });
    expect(cluster.writes).toEqual([]);
  });
});

test.each([
  ['generates', { 'helm.sh/hook': 'pre-install,pre-upgrade' }, 0],
  ['has inherited', {}, 2],
])('under Flux, rotate-password tells a Secret that the chart %s', async (_, annotations, code) => {
  await install();
  Object.assign(cluster.find('Secret', 'redis').metadata, {
    annotations,
    labels: { 'cdk8s-redis-ha/release': 'redis', 'helm.toolkit.fluxcd.io/name': 'redis' },
    managedFields: [{ manager: 'helm-controller' }],
  });
  expect(await run(['rotate-password', '--yes'])).toMatchObject({ code });
});

test.each<[RegExp, object, () => unknown]>([
  [/has no password/, { auth: { none: {} } }, () => {}],
  [/specify one of the users default, exporter, app/, USERS, () => {}],
  [/has no key/, {}, () => delete secret()['redis-password']],
  [
    /an update/,
    {},
    () => {
      const state = { ...cluster.state, update: {} };
      jest.spyOn(cluster, 'state', 'get').mockReturnValue(state);
    },
  ],
  [
    /Argo CD writes the Secret/,
    {},
    () =>
      Object.assign(cluster.find('Secret', 'redis').metadata, {
        managedFields: [{ manager: 'argocd-controller' }],
      }),
  ],
  [/would lose its data/, { members: 1, ...CACHE }, () => {}],
  [/its node b is not responding/, {}, () => Object.assign(cluster, { lostPod: 'redis-1' })],
  [
    /ExternalSecret writes the Secret/,
    {},
    () =>
      Object.assign(cluster.find('Secret', 'redis').metadata, {
        ownerReferences: [{ kind: 'ExternalSecret' }],
      }),
  ],
])('rotate-password refuses: %s', async (message, settings, prepare) => {
  await install(settings);
  prepare();
  expect((await run(['rotate-password', '--yes'])).stderr).toMatch(message);
  expect(cluster.writes).toEqual([]);
});

test('rotate-password refuses a migration', async () => {
  await installMigration();
  expect((await run(['rotate-password', '--yes'])).stderr).toMatch(/passwords of its source/);
  expect(cluster.writes).toEqual([]);
});

describe('rotate-password', () => {
  const rotate = (...flags: string[]) => run(['rotate-password', '--yes', ...flags]);
  beforeEach(() => install());

  test('changes nothing in a dry run', async () => {
    expect((await rotate('--dry-run')).code).toBeUndefined();
    expect(cluster.writes).toEqual([]);
  });

  test('stops once the release is unhealthy, and then revokes nothing', async () => {
    sabotage.override = () => {
      if (verbs().includes('delete')) {
        cluster.obstacle = 'no quorum';
        advanceClock(3_600_000);
      }
      return false;
    };
    expect((await rotate()).code).toBe(2);
    expect(verbs()).toEqual(['replace', 'delete']);
    sabotage.override = cluster.obstacle = undefined;
    expect((await rotate('--finish')).code).toBe(1);
    expect(verbs()).toEqual(['replace', 'delete']);
  });

  test('does not switch to a password that the new pods do not get', async () => {
    const old = secret()['redis-password'];
    cluster.first = { sha256sum: 'outdated' };
    expect((await rotate()).code).toBe(2);
    expect(secret()['redis-password']).toEqual(old);
  });

  test('revokes nothing until its own proxies have restarted', async () => {
    await rotate();
    Object.assign(cluster.find('Secret', 'redis').metadata, {
      managedFields: [{ time: '2026-12-24T02:00:00Z' }],
    });
    const pod = {
      ...cluster.find('Pod', 'redis-0'),
      metadata: { ownerReferences: [{ kind: 'ReplicaSet' }] },
      status: {
        containerStatuses: [{ state: { running: { startedAt: '2026-12-24T01:00:00Z' } } }],
      },
    };
    cluster.first = {
      '^get deployments': [{ kind: 'Deployment', metadata: { name: 'redis-proxy' } }, pod],
      '^rollout restart': '',
      '^rollout status': failed('stuck'),
    };
    expect((await rotate('--finish')).stderr).toContain('stuck');
    expect(secret()).toHaveProperty('redis-password-other');
  });

  test("lets the API server refuse to overwrite another's change, as apply does", async () => {
    const { metadata } = cluster.find('Secret', 'redis');
    metadata.resourceVersion = '7';
    sabotage.override = ({ line, input }) =>
      /^replace/.test(line) && input.includes('"resourceVersion":"7"') && failed('Conflict');
    expect((await rotate()).code).toBe(1);
    expect((await apply(USERS)).code).toBe(1);
    expect(verbs()).toEqual([]);
  });
});
