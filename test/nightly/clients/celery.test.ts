// A CPU limit slows the preStop hook, so that step-down.sh often demotes the master first.

import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { installPython, missingTools, python } from '../../support/clients/programs';
import { Running } from '../../support/clients/running';
import { folder } from '../../support/language-packages';
import { notRun } from '../../support/not-run';
import { runWith } from '../../support/run';
import { createCpuCgroup, removeCgroup } from '../../support/servers/cgroup';
import { until } from '../../support/servers/poll';
import { type LocalRelease, PASSWORD } from '../../support/servers/release';
import { TOOK_SHORTCUT } from '../../support/servers/shortcut';
import { withRelease } from '../../support/servers/with-release';

const CELERY = ['-m', 'celery', '--app', 'celery_app'];
const STOPS = 10;

/** Starts an idle worker with a queue of its own. */
function startWorker(name: string, env: Record<string, string>) {
  const options = ['--concurrency', '1', '--queues', name, '--hostname', name];
  const work = [python, ...CELERY, 'worker', ...options];
  const running = new Running(folder, { name, user: {}, write: [], work }, env);
  async function expectJobDone(job: number): Promise<void> {
    const call = ['call', 'celery_app.work', '--queue', name, '--args', `[${job}]`];
    runWith(folder, env, python, ...CELERY, ...call);
    await until(
      `job ${job} of ${name}`,
      90,
      () => running.did.has(job),
      () => running.errors,
    );
  }
  return { running, expectJobDone };
}

async function expectSurvival(release: LocalRelease): Promise<void> {
  release.runProxy();
  const env = {
    REDIS_PASSWORD: PASSWORD,
    REDIS_SENTINEL_PASSWORD: PASSWORD,
    REDIS_SENTINEL_MASTER: release.masterName,
    REDIS_SENTINELS: release.connection.sentinels.map(({ host, port }) => `${host}:${port}`).join(),
  };
  const proxy = `redis://:${encodeURIComponent(PASSWORD)}@${release.proxyAddress}`;
  const workers = [
    startWorker('sentinel', env),
    startWorker('proxy', { ...env, CELERY_BROKER_URL: proxy }),
  ];
  try {
    for (const worker of workers) await worker.expectJobDone(0);
    for (let stop = 1; stop <= STOPS; stop++) {
      const master = await release.settled();
      await release.warmedUp(master);
      const container = release.pod(master).container('redis');
      await release.restart(master);
      expect(await release.settled()).not.toBe(master);
      for (const worker of workers) await worker.expectJobDone(stop);
      for (const { running } of workers) {
        expect(running.errors).not.toContain('UNBLOCKED');
        // Sentinel may name a new master before that has a replica. The proxy waits for one.
        if (running.program.name === 'proxy' && container.log.includes(TOOK_SHORTCUT))
          expect(running.errors).not.toMatch(/ResponseError|ReadOnlyError/);
        running.errors = '';
      }
    }
  } finally {
    for (const { running } of workers) running.end();
  }
}

const haproxy = process.env.TEST_HAPROXY;
if (haproxy === undefined || missingTools('python3').length > 0)
  notRun('Celery workers: install python3, and haproxy, by TEST_HAPROXY');
else
  test('Celery workers survive ten planned stops with a CPU limit of 200m', async () => {
    installPython(folder);
    const cgroups: Record<string, string> = {};
    const cgroup = (pod: string, { name }: { name: string }) => {
      cgroups[pod] ??= createCpuCgroup(200);
      return name === 'redis' ? cgroups[pod] : undefined;
    };
    const props = { redis: { proxy: {} }, programs: dirname(haproxy), cgroup };
    try {
      await withRelease('redis-8.2', props, expectSurvival);
      const statistics = readFileSync(join(cgroups['redis-0'], 'cpu.stat'), 'utf8');
      expect(statistics).toMatch(/nr_throttled [1-9]/);
    } finally {
      for (const each of Object.values(cgroups)) await removeCgroup(each);
    }
  }, 1_200_000);
