import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parseAllDocuments, stringify } from 'yaml';
import { IMAGES } from '../../../lib/core/images';
import { STAND_IN } from '../../support/chart/stand-in';
import { GENTLE } from '../../support/e2e/cli-session';
import { HANDOVER } from '../../support/e2e/faults';
import { CHART, helmSession } from '../../support/e2e/helm-session';
import { s3Store } from '../../support/e2e/s3';
import { findMaster, readBack } from '../../support/load';
import { until } from '../../support/servers/poll';

// The life of a release that Helm owns.

const { release, folder, command, step, helm, upgrade, edit, variant } = helmSession();

const readPassword = (secret = 'redis') =>
  release.field(`secret/${secret}`, '.data.redis-password');
const readConfigMap = (pod: string) =>
  release.field(
    `pod/${pod}`,
    '.spec.volumes[?(@.name=="config")].projected.sources[1].configMap.name',
  );
let password: string;

/** Helm's own `--wait` can return while the StatefulSet is still being deleted. */
async function uninstall(): Promise<void> {
  await helm('uninstall', 'redis');
  const members = 'app.kubernetes.io/component=database';
  await release.kubectl(`wait --for=delete pod -l ${members} --timeout=90s`);
}

step('`helm install` needs no Secret, and `helm test` passes', async () => {
  const backup = { schedule: '0 2 29 2 *', to: await s3Store(release) };
  await upgrade({ development: true, backup }, '--wait');
  expect(await helm('test', 'redis', '--logs')).toContain('write to the master');
  await release.locate();
  await release.settled();
  password = await readPassword();
  await command('cli', '--', 'SET', 'greeting', 'hello');
});

step('`helm upgrade` refuses what cannot roll, and changes nothing', async () => {
  const attempt = (changes: object) =>
    helm('upgrade', 'redis', CHART, '-f', variant('other.yaml', changes));
  await expect(attempt({ auth: { none: {} } })).rejects.toThrow(/\[password\].*confirmRevision=2/s);
  await expect(attempt({ name: 'other' })).rejects.toThrow('[name]');
  expect(await release.field('statefulset/redis', '.metadata.generation')).toBe('1');
});

step('the old pods of a stuck upgrade can start again, and `helm rollback` ends it', async () => {
  const report = await release.underLoad(
    'a stuck upgrade and its rollback',
    async () => {
      const stuck = { redisConfig: { timeout: 600 }, placement: { nodeSelector: { no: 'node' } } };
      const old = await readConfigMap('redis-0');
      await helm('upgrade', 'redis', CHART, '-f', variant('stuck.yaml', stuck));
      const isPending = async () =>
        (await release.field('pod/redis-2', '.status.phase').catch(() => '')) === 'Pending';
      await until('the rollout is stuck', 90, isPending);
      // A node that restarts mounts the pod's volumes again.
      expect(await release.field(`configmap/${old}`, '.metadata.name')).toBe(old);
      await helm('rollback', 'redis');
      await release.kubectl('delete pod redis-2 --ignore-not-found');
      await release.rolledOut();
    },
    GENTLE,
  );
  expect(report.lost).toBe(0);
});

step('the commands of day two work, and so does the next upgrade', async () => {
  await command('status');
  await command('backup', 'create', '--yes');
  await command('cli', '--', 'SET', 'greeting', 'overwritten');
  await command('restore', 'latest', '--yes');
  await command('switchover', '--yes');
  await command('report');
  await upgrade({});
  expect(await command('cli', '--', 'GET', 'greeting')).toContain('hello');
  expect((await release.kubectl('get configmaps -o name')).match(/redis-config/g)).toHaveLength(1);
});

step('no upgrade or rollback undoes `rotate-password`', async () => {
  await command('rotate-password', '--yes');
  const rotated = await readPassword();
  expect(rotated).not.toBe(password);
  await upgrade({});
  await helm('rollback', 'redis');
  await release.rolledOut();
  expect(await readPassword()).toBe(rotated);
  password = rotated;
});

step('`helm template`, applied twice, changes no password and no pod', async () => {
  const readGeneration = () => release.field('statefulset/redis', '.metadata.generation');
  const generation = await readGeneration();
  for (const _ of ['first', 'second']) {
    const text = await helm('template', 'redis', CHART, '--skip-tests', '-f', edit({}));
    await release.kubectl('apply -f -', ...parseAllDocuments(text).map((each) => each.toJS()));
  }
  expect(await readPassword()).toEqual(password);
  expect(await readGeneration()).toEqual(generation);
});

step('a reinstall continues with every write, and the password', async () => {
  await release.locate();
  await release.settled();
  const load = await release.load(GENTLE);
  await load.steady();
  await uninstall();
  await load.stop();
  await upgrade({}, '--wait');
  await release.locate();
  await release.settled();
  const { connection } = release;
  expect((await readBack(load.ledger, await findMaster(connection), connection)).lost).toBe(0);
  expect(await readPassword()).toBe(password);
});

step('as a subchart, it keeps the password of the chart that it replaces', async () => {
  await uninstall();
  await release.kubectl('delete secret redis');
  await release.kubectl('delete pvc -l app.kubernetes.io/component=database');
  const old = { fullnameOverride: 'redis', image: IMAGES.redis, auth: { password: 'old' } };
  const dependencies = [{ name: 'cdk8s-redis-ha', version: '*', alias: 'redis' }];
  const redis = {
    fullnameOverride: 'redis',
    engine: { valkey: '9.1' },
    development: true,
    proxy: {},
    confirmRevision: 2, // to start empty
  };
  const files = {
    'old/Chart.yaml': { apiVersion: 'v2', name: 'shop', version: '1.0.0' },
    'old/values.yaml': { redis: old },
    'new/Chart.yaml': { apiVersion: 'v2', name: 'shop', version: '2.0.0', dependencies },
    'new/values.yaml': { redis },
  };
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), stringify(content));
  }
  cpSync(STAND_IN, join(folder, 'old/charts/redis'), { recursive: true });
  cpSync(CHART, join(folder, 'new/charts/cdk8s-redis-ha'), { recursive: true });

  await helm('install', 'shop', join(folder, 'old'));
  await helm('upgrade', 'shop', join(folder, 'new'), '--wait');
  expect(await helm('test', 'shop', '--logs')).toContain('write through the proxy');
  expect(atob(await readPassword())).toBe('old');
});

step("the parent's upgrade and its rollback lose no write", async () => {
  await release.locate();
  const report = await release.underLoad(
    'an upgrade and a rollback of the parent chart',
    async () => {
      await helm('upgrade', 'shop', join(folder, 'new'), '--set=redis.redisConfig.timeout=900');
      await release.rolledOut();
      await helm('rollback', 'shop');
      await release.rolledOut();
    },
    GENTLE,
  );
  expect(report).toMatchObject(HANDOVER);
  expect(await command('cli', '--', 'CONFIG', 'GET', 'timeout')).not.toContain('900');
  expect(atob(await readPassword())).toBe('old');
});

step('the inherited Secret stays when it is taken from Helm', async () => {
  await release.kubectl('annotate secret redis meta.helm.sh/release-name-');
  await helm('upgrade', 'shop', join(folder, 'new'));
  expect(await helm('get', 'manifest', 'shop')).not.toContain('kind: Secret');
  expect(atob(await readPassword())).toBe('old');
});
