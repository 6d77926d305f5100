import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { loadavg } from 'node:os';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import { Engine } from '../../../lib';
import { IMAGES } from '../../../lib/core/images';
import { CHART, HELMS } from '../../support/chart/helm';
import { STAND_IN } from '../../support/chart/stand-in';
import { GENTLE, sessionWith } from '../../support/e2e/cli-session';
import { run } from '../../support/e2e/command';
import { SentinelRelease } from '../../support/e2e/sentinel-release';
import { type Address, describeReport, type Load, readBack } from '../../support/load';
import { createWriter, TIMEOUTS } from '../../support/load/connection';
import { asking } from '../../support/load/topology';
import { until } from '../../support/servers/poll';

// One `helm upgrade` from the stand-in for Bitnami's charts, while clients write.

const password = 'the-old-password';
const networkPolicy = { allowExternal: false };

/** @param service the one that the clients know, before and after */
function createSession(program: string, service: string) {
  const release = new SentinelRelease(Engine.redis('8.2'));
  const session = sessionWith(release, {});
  const helm = (...words: string[]) => run(program, [...words, '-n', release.namespace]);
  const locate = async () => ({ host: await release.address(service), port: 6379 });
  const ask = async <T>(question: (redis: Redis) => Promise<T>) =>
    asking(await locate(), { password }, question);
  const awaitServer = () => until(service, 180, () => ask((redis) => redis.ping()));

  async function startWriting(sentinels: Address[] = []): Promise<Load> {
    const options = { ...(await locate()), ...TIMEOUTS, password, reconnectOnError: () => true };
    const login = { sentinels, password, sentinelPassword: password };
    return release.load({ ...GENTLE, ...login, connect: () => createWriter(new Redis(options)) });
  }

  async function countLost(load: Load): Promise<number> {
    await load.stop();
    return (await readBack(load.ledger, await locate(), { ...release.connection, password })).lost;
  }

  return { ...session, helm, ask, awaitServer, startWriting, countLost };
}

describe('a release with 200 MB', () => {
  const { release, step, variant, helm, ask, awaitServer, startWriting } = createSession(
    HELMS[0],
    'redis-master',
  );
  const values = { development: true, proxy: {}, resources: { redis: { memoryLimit: '1Gi' } } };
  const upgrade = (more: object) =>
    helm('upgrade', 'redis', CHART, '--wait', '-f', variant('new.yaml', { ...values, ...more }));
  let notes: string;

  step('is adopted with its address, its password and every write', async () => {
    const master = { resources: { limits: { memory: '1Gi' } } };
    const old = { image: IMAGES.redis, auth: { password }, master, networkPolicy };
    await helm('install', 'redis', STAND_IN, '--wait', '-f', variant('old.yaml', old));
    await awaitServer();
    const batches = Array.from({ length: 200 }, (_, batch) =>
      Array.from({ length: 1000 }, (_, key) => `old:${batch}:${key}`),
    );
    await ask(async (redis) => {
      for (const keys of batches) await redis.mset(keys.flatMap((key) => [key, randomBytes(1000)]));
    });

    const sentinels: Address[] = []; // for the report; they have no addresses yet
    const load = await startWriting(sentinels);
    notes = await upgrade({ adopt: {} });
    await load.steady();
    await release.locate();
    sentinels.push(...release.connection.sentinels);
    await release.settled();
    const report = await load.finish({ replicas: 2 });
    const title = `adopting 200 MB, at a load average of ${loadavg()[0].toFixed(1)}`;
    process.stderr.write(`figure: ${describeReport(title, report)}\n`);
    expect(report.lost).toBe(0);
    await ask(async (redis) => {
      for (const keys of batches) expect(await redis.exists(keys)).toBe(keys.length);
    });
  });

  step('keeps its pods and its PVC when adopt and its Job are removed', async () => {
    await upgrade({});
    await run('sh', ['-ec', /kubectl .* delete .*/.exec(notes)?.[0] ?? 'false']);
    expect(await release.kubectl('get jobs -o name')).toBe('');
    expect(await release.field('statefulset/redis', '.metadata.generation')).toBe('1');
    expect(await release.field('pvc/data-redis-0', '.metadata.deletionTimestamp')).toBe('');
  });
});

describe.each(HELMS)('a subchart under %s', (program) => {
  const isHelm3 = String(execFileSync(program, ['version', '--short'])).startsWith('v3');
  // Each version of Helm takes one of the two charts, and one of the two kinds of Secret.
  const { alias, service, auth, fromSecret } = isHelm3
    ? ({
        alias: 'valkey',
        service: 'shop-valkey-primary',
        auth: { password },
        fromSecret: { key: 'valkey-password' },
      } as const)
    : ({
        alias: 'redis',
        service: 'shop-redis-master',
        auth: { existingSecret: 'own', existingSecretPasswordKey: 'password' },
        fromSecret: { secret: 'own', key: 'password' },
      } as const);
  const session = createSession(program, service);
  const { release, folder, step, helm, ask, awaitServer, startWriting, countLost } = session;
  const upgrade = (...flags: string[]) => helm('upgrade', 'shop', join(folder, 'new'), ...flags);
  const write = () => ask((redis) => redis.set('late', 'write'));
  let early: Load;

  function writeParent(path: string, name: string, subchart: string, values: object): void {
    const dependencies = [{ name, version: '*', alias }];
    const invalid = { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'invalid' } };
    const files = {
      'Chart.yaml': JSON.stringify({
        apiVersion: 'v2',
        name: 'shop',
        version: '1.0.0',
        dependencies,
      }),
      'values.yaml': JSON.stringify({ [alias]: values }),
      'templates/app.yaml': `{{ if .Values.invalid }}\n${JSON.stringify(invalid)}\n{{ end }}`,
    };
    cpSync(subchart, join(folder, path, 'charts', name), { recursive: true });
    mkdirSync(join(folder, path, 'templates'));
    for (const [file, text] of Object.entries(files)) writeFileSync(join(folder, path, file), text);
  }

  step('after an upgrade that fails halfway, the guide brings the old release back', async () => {
    writeParent('old', 'redis', STAND_IN, { image: IMAGES[alias], auth, networkPolicy });
    writeParent('new', 'cdk8s-redis-ha', CHART, {
      adopt: {},
      engine: { [alias]: IMAGES[alias].tag },
      development: true,
      members: 1,
      services: { master: { name: service } },
      auth: { fromSecret },
    });
    await release.kubectl(`create secret generic own --from-literal=password=${password}`);
    await helm('install', 'shop', join(folder, 'old'), '--wait');
    await awaitServer();
    early = await startWriting();
    await early.stop();
    await expect(upgrade('--set=invalid=true')).rejects.toThrow(/Deployment.*invalid/);

    const rollBack = (...flags: string[]) => helm('rollback', 'shop', '1', ...flags);
    if (isHelm3) {
      await expect(rollBack()).rejects.toThrow();
      await rollBack();
      expect(await release.field(`service/${service}`, '.spec.selector')).toContain('cdk8s');
      await rollBack('--force');
    } else await rollBack();
    const isFenced = async () => (await write().catch(String)).includes('NOREPLICAS');
    await until('the old master is back, and fenced', 120, isFenced);

    const log = await release.kubectl(`logs job/shop-${alias}-adopt`);
    await run('sh', ['-ec', /^for pod.*done$/ms.exec(log)?.[0] ?? 'false']);
    expect(await write()).toBe('OK');
    expect(await countLost(early)).toBe(0);
  });

  step('the second attempt needs the PVCs deleted, and then has every write', async () => {
    const load = await startWriting();
    const refusal = await upgrade().catch(String);
    expect(refusal).toContain('[stale-volumes]');
    await run('sh', ['-ec', /kubectl .*/.exec(refusal)?.[0] ?? 'false']);
    await upgrade('--wait');
    await load.steady();
    expect(await countLost(early)).toBe(0);
    expect(await countLost(load)).toBe(0);
  });

  step('a rollback lifts the fence, and loses only the writes since', async () => {
    await ask((redis) => redis.set('new', 'write'));
    await helm('rollback', 'shop', '--wait');
    await release.kubectl(`wait --for=delete pod/shop-${alias}-0 --timeout=120s`);
    await awaitServer();
    expect(await ask((redis) => redis.mget('late', 'new'))).toEqual(['write', null]);
    expect(await write()).toBe('OK');
  });
});
