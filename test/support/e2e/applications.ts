// The applications of an example, on the test cluster and on this machine.

import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { stringify } from 'yaml';
import type { Manifest } from '../manifests';
import { root } from '../releases';
import { runWith } from '../run';
import type { TestRelease } from './test-release';

/** An example's application has no image, so this stands in for it, with the same variables. */
function withStandIn(object: Manifest, image: string): Manifest {
  if (object.kind !== 'Deployment' || object.metadata.labels?.['cdk8s-redis-ha/release'])
    return object;
  const { template } = object.spec;
  const { name, env, securityContext } = template.spec.containers[0];
  const containers = [{ name, env, securityContext, image, command: ['sleep', 'infinity'] }];
  const spec = { ...template.spec, containers, terminationGracePeriodSeconds: 0 };
  return {
    ...object,
    spec: { ...object.spec, replicas: 1, template: { ...template, spec } },
  } as Manifest;
}

/** The YAML of an app, with stand-ins for its applications. */
export const renderApp = (objects: readonly Manifest[], { engine }: TestRelease): string =>
  objects
    .map((object) => stringify(withStandIn(object, engine.image), { version: '1.1' }))
    .join('---\n');

/** The variables in a Deployment's pod, for a client on this machine, which knows no Service names. */
export async function readVariables(release: TestRelease, workload: string) {
  await release.kubectl(`rollout status deployment/${workload} --timeout=120s`);
  const pod = await newestPod(release, workload);
  let variables = await release.kubectl(`exec ${pod} -- env`);
  for (const [host, service] of variables.matchAll(/([\w-]+)\.[\w-]+\.svc/g))
    variables = variables.replace(host, await release.address(service));
  const pairs = [...variables.matchAll(/^(\w*REDIS_\w+)=(.*)$/gm)];
  return Object.fromEntries(pairs.map(([, key, value]) => [key, value]));
}

export async function newestPod(release: TestRelease, workload: string): Promise<string> {
  const names = await release.kubectl('get pods --sort-by=.metadata.creationTimestamp -o name');
  return String(names.match(new RegExp(`(?<=^pod/)${workload}-.*`, 'gm'))?.at(-1));
}

/** Installs BullMQ and the programs of test/nightly/e2e-uses in a folder. */
export function installQueueClients(folder: string): void {
  cpSync(join(root, 'examples/clients/package.json'), join(folder, 'package.json'));
  cpSync(join(root, 'examples/queue/add-job.mjs'), join(folder, 'add-job.mjs'));
  for (const file of ['queue.mjs', 'keys.mjs', 'dashboard.mjs'])
    cpSync(join(root, 'test/nightly/e2e-uses', file), join(folder, file));
  // A cluster's network may have no registry. .ci/nightly fills npm's cache for that.
  const flags = ['--prefer-offline', '--ignore-scripts', '--no-audit', '--no-fund'];
  runWith(folder, {}, 'npm', 'install', ...flags);
}
