// Only members speak on the cluster bus. These servers have no NetworkPolicy between them.

import { execFileSync } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { compare } from '../../../cli/changes';
import { generateBusKey } from '../../../cli/release';
import { Auth } from '../../../lib';
import { readBaseline, renderCurrent } from '../../../tools/package/baseline';
import type { Manifest } from '../../support/manifests';
import { findCode } from '../../support/markdown';
import { newestEngine, requireEngine } from '../../support/servers/engines';
import { until } from '../../support/servers/poll';
import type { LocalShards } from '../../support/servers/shards';
import { ShardsRun } from '../../support/servers/shards-run';
import { enginesForTier, isNightly } from '../../support/tier';

const SINGLE_MEMBERS = { development: true, membersPerShard: 1 };

/** The number of its address. */
const STRANGER = 110;

async function withRun(run: ShardsRun, body: (run: ShardsRun) => Promise<void>) {
  try {
    await body(run);
  } catch (error) {
    process.stderr.write(`${run.release.logs(40)}\n`);
    throw error;
  } finally {
    await run.release.close();
  }
}

/** Has a stock server, which lacks the password, ask to join. It may bring a key of its own. */
async function letsStrangerIn(release: LocalShards, key?: string): Promise<boolean> {
  const { network } = release;
  const tls = ['cert', 'key', 'ca-cert'].map((file) => `--tls-${file}-file /run/key`).join(' ');
  const script = `printf %s "$1" > /run/key
    exec "$(command -v valkey-server || command -v redis-server)" --dir /run --protected-mode no \
      --cluster-enabled yes --cluster-port 16379 --cluster-node-timeout 3000 $2`;
  const command = ['sh', '-c', script, 'sh', key ?? '', key ? `--tls-cluster yes ${tls}` : ''];
  const pod = release.run('stranger', STRANGER, {
    containers: [{ name: 'stranger', command }],
    volumes: [],
  });
  const send = (...args: (string | number)[]) =>
    release.askAt(network.address(STRANGER), 6379, (redis) => redis.call('CLUSTER', ...args), {
      password: undefined,
    });
  await until('the stranger', 60, () =>
    send('MEET', network.address(release.numbers[0]), 6379, 16379),
  );
  // It drops an address at which the handshake has failed.
  const finishHandshake = async () => {
    const nodes = String(await send('NODES'));
    return !nodes.includes('handshake') && nodes;
  };
  const nodes = await until('the end of the handshake', 60, finishHandshake);
  await pod.crash();
  return nodes.trim().split('\n').length > 1;
}

describe.each(enginesForTier('valkey-9.1', newestEngine('redis')))('%s', (name) => {
  const engine = requireEngine(name);

  test('a stranger cannot join a release with a password, whose key is made as the guide says', () =>
    withRun(new ShardsRun({ engine, redis: SINGLE_MEMBERS }), async (run) => {
      const { release } = run;
      const [openssl] = findCode('docs/how-to/operate-shards.md', 'sh', 'openssl req').split('|');
      const key = execFileSync('sh', ['-c', `${openssl} | cat`], { stdio: 'pipe' });
      release.secrets['redis-bus'] = { 'bus.pem': String(key) };
      await run.start(100);
      const answers = [
        await letsStrangerIn(release),
        await letsStrangerIn(release, generateBusKey()),
      ];
      expect(answers).toEqual([false, false]);
      expect(await letsStrangerIn(release, String(key))).toBe(true);

      const beginMove = release.ask(release.numbers[0], (redis) =>
        redis.call('CLUSTER', 'SETSLOT', 0, 'STABLE'),
      );
      await expect(beginMove).rejects.toThrow('NOPERM');
    }));

  if (isNightly)
    test('a stranger joins a release without a password', () => {
      const redis = { ...SINGLE_MEMBERS, auth: Auth.none() };
      return withRun(new ShardsRun({ engine, redis }), async (run) => {
        await run.start(100);
        expect(await letsStrangerIn(run.release)).toBe(true);
      });
    });
});

describe('the key changes', () => {
  const engine = requireEngine('valkey-9.1');
  const deleteAll = ({ controller }: ShardsRun) => controller.kubectl('delete', 'pods');

  /** The first step of a rolling update. */
  async function replaceLastPods({ release }: ShardsRun): Promise<number[]> {
    const last = release.groups.map((group) => group[1].number);
    await Promise.all([
      ...last.map((number) => release.restart(number)),
      release.rollDeployments(),
    ]);
    return last;
  }

  async function expectWaiting({ release }: ShardsRun, numbers: number[]): Promise<void> {
    for (const number of numbers) {
      expect(await release.awaitStartOrHalt(number)).toBe('halted');
      expect(release.pod(number).container('redis').log).toContain('Secret redis-bus');
    }
  }

  test(
    'the last release moves over and back, and a plain apply loses nothing',
    () =>
      withRun(new ShardsRun({ engine }), async (run) => {
        const { release } = run;
        const old = readBaseline('shards') as Manifest[];
        const current = renderCurrent('shards') as Manifest[];
        for (const [before, after] of [
          [old, current],
          [current, old],
        ])
          expect(compare(before, after).plans[0].steps.map(({ id }) => id)).toContain(
            'restart-all',
          );

        release.manifests = old;
        await run.start(1000);
        await run.planned('upgrade', async () => {
          release.manifests = current;
          await expectWaiting(run, await replaceLastPods(run));
          await deleteAll(run);
        });
        await run.planned('the way back', async () => {
          release.manifests = old;
          await replaceLastPods(run);
          await sleep(8000); // two node timeouts, in which the members take each other for dead
          await deleteAll(run);
        });
      }),
    600_000,
  );

  if (isNightly)
    test(
      'a wrong key is named, and a new one takes a restart of all pods',
      () =>
        withRun(new ShardsRun({ engine }), async (run) => {
          const { release } = run;
          await run.start(1000);
          await run.planned('a new key', async ([master]) => {
            release.secrets['redis-bus'] = { 'bus.pem': 'a password' };
            await release.restart(master);
            const isNamed = () => release.pod(master).container('redis').log.includes('redis-bus');
            await until('the message', 60, isNamed);

            release.secrets['redis-bus'] = { 'bus.pem': generateBusKey() };
            await release.restart(master);
            await expectWaiting(run, [master]);
            await deleteAll(run);
          });
        }),
      600_000,
    );
});
