// Runs the table of changes on clusters with old keys, under writes: `diff` must find the rows, and
// its steps must lose nothing.

import { compare, listRows } from '../../../cli/changes';
import { Auth, type RedisClusterProps, Tls } from '../../../lib';
import { Authority } from '../../support/servers/certificates';
import { requireEngine } from '../../support/servers/engines';
import { ShardsRun } from '../../support/servers/shards-run';
import { isInThisTier } from '../../support/tier';

interface Change {
  /** The rows of the table that this change is an example of. */
  readonly rows: readonly string[];
  readonly to: RedisClusterProps;
  /** Gives clients their new settings. They don't write during such a change. */
  readonly updateClients?: (run: ShardsRun) => void;
}

interface Scenario {
  readonly name: string;
  readonly engine: string;
  /** Whether the integration tests run it. The nightly tests run the others. */
  readonly isEssential?: boolean;
  readonly changes: readonly Change[];
}

const SCENARIOS: readonly Scenario[] = [
  {
    name: 'scaling as `apply` does it',
    engine: 'valkey-9.1',
    isEssential: true,
    changes: [
      { rows: ['more-shards'], to: { shards: 4 } },
      { rows: ['remove-slots'], to: { shards: 3 } },
    ],
  },
  {
    name: 'scaling in separate commits, and out again onto the kept volumes',
    engine: 'redis-8.8',
    changes: [
      { rows: ['more-shards'], to: { shards: 4 } },
      { rows: ['drain-unknown'], to: { shards: 3, drainingShards: 1 } },
      { rows: ['remove-drained'], to: { drainingShards: 0 } },
      { rows: ['more-shards'], to: { shards: 4 } },
    ],
  },
  {
    name: 'settings and members',
    engine: 'redis-8.8',
    changes: [
      {
        rows: ['settings', 'cluster-settings'],
        to: { redisConfig: { hz: 20 }, failover: { nodeTimeout: '6s' }, requireFullCoverage: true },
      },
      { rows: ['more-members'], to: { membersPerShard: 3 } },
      { rows: ['fewer-members'], to: { membersPerShard: 2 } },
    ],
  },
  {
    name: 'users and TLS',
    engine: 'valkey-9.1',
    changes: [
      {
        rows: ['acl'],
        to: { auth: Auth.acl({ users: [{ name: 'orders', keys: ['orders:*'] }] }) },
        updateClients: ({ release }) => {
          release.client.password = release.secrets.redis['internal-password'];
        },
      },
      {
        rows: ['tls'],
        to: { tls: Tls.fromSecret('redis-tls') },
        updateClients: ({ release }) => {
          release.client.tls = {
            ca: release.secrets['redis-tls']['ca.crt'],
            servername: 'localhost',
          };
        },
      },
    ],
  },
];

async function makeChange(run: ShardsRun, before: RedisClusterProps, change: Change) {
  const { release, controller } = run;
  const after = { ...before, ...change.to };
  const [plan] = compare(release.manifests, release.render(after)).plans;
  const rows = listRows(plan.change.topology).filter(({ id }) => change.rows.includes(id));
  expect(rows).toHaveLength(change.rows.length);
  expect(plan.rows.map(({ id }) => id)).toEqual(
    expect.arrayContaining(rows.filter(({ when }) => when).map(({ id }) => id)),
  );

  const followSteps = async () => {
    for (const { id, actions } of plan.steps) {
      if (id === 'update-clients') change.updateClients?.(run);
      for (const action of actions)
        if (action.kind === 'apply') release.apply(after);
        else await controller.perform(action);
    }
    await run.expectEven(after.shards ?? 3);
  };
  if (change.updateClients) await followSteps().then(() => run.expectOldKeys());
  else await run.planned(String(change.rows), followSteps);
  return after;
}

async function runChangeScenario({ name, engine, changes }: Scenario): Promise<void> {
  const run = new ShardsRun({ engine: requireEngine(engine) });
  const { release } = run;
  const certificate = new Authority(release.folder).sign({ name: 'redis.shop.svc', serial: 1 });
  release.secrets['redis-tls'] = { ...certificate };
  try {
    await run.start(3000);
    let props: RedisClusterProps = {};
    for (const change of changes) props = await makeChange(run, props, change);
  } catch (error) {
    process.stderr.write(`${name} failed: ${error}\n${release.logs(60)}\n`);
    throw error;
  } finally {
    await release.close();
  }
}

for (const scenario of SCENARIOS.filter(isInThisTier))
  test(scenario.name, () => runChangeScenario(scenario));
