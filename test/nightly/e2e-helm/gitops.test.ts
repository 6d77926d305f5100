import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Engine } from '../../../lib';
import { CHART, HELMS, helm, type Outcome, synth, template } from '../../support/chart/helm';
import { cliSession, GENTLE, sessionWith } from '../../support/e2e/cli-session';
import { run } from '../../support/e2e/command';
import { busSecret, ShardedRelease } from '../../support/e2e/sharded-release';
import type { TestRelease } from '../../support/e2e/test-release';
import {
  ARGO_CD_FLAGS,
  findLeftovers,
  hasSyncOption,
  PRUNES,
  reference,
} from '../../support/gitops';
import { OldKeys } from '../../support/load';
import type { Manifest } from '../../support/manifests';
import { until } from '../../support/servers/poll';

// kubectl and Helm do what Argo CD 3.5 was observed to do, with label tracking and pruning.

const KINDS = 'statefulsets,deployments,services,configmaps,pdb,networkpolicies';
const CREATE_SECRET = 'create secret generic redis --from-literal=redis-password=gitops';

async function listTracked(release: TestRelease, kinds: string): Promise<Manifest[]> {
  const list = await release.kubectl(`get ${kinds} -l app.kubernetes.io/instance=redis -o json`);
  return JSON.parse(list).items;
}

async function deleteAll(release: TestRelease, objects: Manifest[]): Promise<void> {
  if (objects.length > 0) await release.kubectl(['delete', ...objects.map(reference)]);
}

async function sync(release: TestRelease, { objects, refusal }: Outcome): Promise<void> {
  if (objects === undefined) throw new Error(refusal);
  await release.kubectl('apply --server-side --field-manager=argocd-controller -f -', ...objects);
  const leftovers = findLeftovers(await listTracked(release, KINDS), objects);
  if (leftovers.some((each) => hasSyncOption(each, 'PruneLast=true'))) await release.rolledOut();
  await deleteAll(release, leftovers.filter(PRUNES['Argo CD']));
}

describe('the chart', () => {
  const { release, step, attempt, command } = cliSession();
  const { namespace } = release;
  const values = {
    namespace,
    development: true,
    engine: { valkey: '9.1' },
    auth: { fromSecret: 'redis' },
  };
  const commit = async (changes = {}) =>
    sync(release, await template({ ...values, ...changes }, { flags: ARGO_CD_FLAGS }));

  test.each(HELMS)('does not take a dry run of %s for Argo CD', async (program) => {
    for (const verb of [
      ['install', '--dry-run'],
      ['template', '--validate'],
    ]) {
      const { error } = await helm([...verb, 'redis', CHART, '-n', namespace], '', program);
      expect(error).toBeUndefined();
    }
  });

  step('a bad commit keeps the ConfigMap in use, and its revert heals the release', async () => {
    await release.kubectl(CREATE_SECRET);
    await commit();
    await release.locate();
    await release.rolledOut();
    const inUse = (await listTracked(release, 'configmaps')).map(reference);
    const breakAndRevert = async () => {
      await commit({ engine: { valkey: '9.1.99' }, redisConfig: { timeout: 300 } });
      await until('status advises the revert', 240, async () =>
        (await attempt('status')).stdout.includes('git revert'),
      );
      await release.kubectl(['get', ...inUse]);
      await commit();
      await release.rolledOut();
    };
    expect(await release.underLoad('revert', breakAndRevert, GENTLE)).toMatchObject({ lost: 0 });
  });

  step('the data outlives the Application', async () => {
    await command('cli', '--', 'SET', 'kept', 'yes');
    const tracked = await listTracked(release, `${KINDS},pvc`);
    await deleteAll(
      release,
      tracked.filter((each) => !hasSyncOption(each, 'Delete=false')),
    );
    await release.kubectl('wait --for=delete pods --all --timeout=300s');
    await commit();
    await release.rolledOut();
    expect(await command('cli', '--', 'GET', 'kept')).toContain('yes');
  });
});

describe('shards', () => {
  const { release, step } = sessionWith(new ShardedRelease(Engine.valkey('9.1')), {});
  const { namespace } = release;
  const settings = {
    kind: 'RedisCluster',
    name: 'redis',
    namespace,
    development: true,
    membersPerShard: 1,
  };

  async function commit(changes: object): Promise<void> {
    await sync(release, synth({ ...settings, ...changes }));
    await release.locate();
  }

  step('a shard is pruned only after it was drained', async () => {
    await release.kubectl(CREATE_SECRET);
    await release.kubectl('create -f -', busSecret());
    await commit({ shards: 4 });
    await release.settled(300);
    const keys = await OldKeys.seed(release.connection, 1000);

    await commit({ shards: 3 });
    expect(await listTracked(release, 'statefulsets')).toHaveLength(4);
    expect(await keys.lost(release.connection)).toEqual([]);

    await commit({ shards: 3, drainingShards: 1 });
    await release.kubectl('rollout status deployment/redis-manager --timeout=300s');
    await commit({ shards: 3 });
    await release.settled(300);
    expect(await listTracked(release, 'statefulsets')).toHaveLength(3);
    expect(await keys.lost(release.connection)).toEqual([]);
  });

  step("the guide's commands delete what remains of a removed release, but its PVCs", async () => {
    await deleteAll(release, (await listTracked(release, KINDS)).filter(PRUNES.Flux));
    const page = readFileSync(join(CHART, '../docs/how-to/gitops.md'), 'utf8');
    for (const [line] of page.matchAll(/^kubectl -n shop delete .*/gm))
      await run('sh', ['-c', line.replace('-n shop', `-n ${namespace}`)]);
    expect(await listTracked(release, KINDS)).toEqual([]);
    expect(await listTracked(release, 'pvc')).toHaveLength(4);
  });
});
