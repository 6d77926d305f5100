// The staging environment of examples/shop, with the commands of its page.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Redis as Client } from 'ioredis';
import { Engine } from '../../../lib';
import {
  installQueueClients,
  newestPod,
  readVariables,
  renderApp,
} from '../../support/e2e/applications';
import { sessionWith } from '../../support/e2e/cli-session';
import { SentinelRelease } from '../../support/e2e/sentinel-release';
import { synthesize } from '../../support/releases';
import { runWith } from '../../support/run';

const { release, folder, attempt, command, step } = sessionWith(
  new SentinelRelease(Engine.redis('8.2')),
  {},
);

step('one apply installs the three releases and their applications', async () => {
  installQueueClients(folder);
  // The test cluster has no Prometheus Operator.
  const objects = synthesize('shop', 'examples/shop/main').objects.filter(
    ({ apiVersion, metadata }) =>
      metadata.namespace === 'shop-staging' && !apiVersion.startsWith('monitoring.'),
  );
  const text = renderApp(objects, release).replaceAll('shop-staging', release.namespace);
  writeFileSync(join(folder, 'staging.k8s.yaml'), text);
  expect(await command('apply', 'staging.k8s.yaml', '--yes')).not.toContain('Still to do');
  expect((await command('status')).match(/ 3\/3 /g)).toHaveLength(3);
});

step('web reaches all three, and the worker only the queue', async () => {
  const env = await readVariables(release, 'web');
  for (const url of [env.CACHE_REDIS_URL, env.SESSIONS_REDIS_URL]) {
    const client = new Client(url);
    expect(await client.set('session:1', 'a')).toBe('OK');
    client.disconnect();
  }
  const verdicts = await command('status', '--client', await newestPod(release, 'web'));
  expect(verdicts.match(/can connect/g)).toHaveLength(3);
  const worker = await newestPod(release, 'worker');
  expect(await attempt('status', 'cache', '--client', worker)).toMatchObject({
    stdout: expect.stringMatching(/network: fails/),
    code: 2,
  });
});

step('the dashboard reads the queue, and cannot change it', async () => {
  const runAs = async (workload: string) =>
    JSON.parse(runWith(folder, await readVariables(release, workload), 'node', 'dashboard.mjs'));
  expect(await runAs('worker')).toEqual({ added: true, waiting: 1, listed: 1 });
  expect(await runAs('dashboard')).toEqual({ added: false, waiting: 1, listed: 1 });
});
