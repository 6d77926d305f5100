// The manifests that the last published version rendered for a few fixed apps. They show what an
// upgrade of the library does to a running release.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { gunzipSync, gzipSync } from 'node:zlib';
import { App, Chart } from 'cdk8s';
import { Auth, Engine, EnvStyle, k8s, MaxmemoryPolicy, Redis, RedisCluster, Tls } from '../../lib';
import { root } from '../repository';

const FILE = join(root, 'baseline', 'manifests.gz');

/** The fields of a manifest that this file reads. */
interface Manifest {
  readonly kind: string;
  readonly metadata: { readonly name: string };
  readonly spec?: { readonly template?: unknown };
}

/** Change an app only together with the baseline, or the change looks like a restart. */
const APPS = {
  'one server': (chart: Chart) => new Redis(chart, 'redis', { members: 1 }),
  'three members': (chart: Chart) => new Redis(chart, 'redis'),
  shards: (chart: Chart) => new RedisCluster(chart, 'redis', { development: true }),
  // The optional scripts, the proxy, and what applications get.
  options(chart: Chart) {
    const { connection } = new Redis(chart, 'redis', {
      engine: Engine.valkey('9.1'),
      auth: Auth.acl(),
      tls: Tls.fromSecret('redis-tls'),
      proxy: {},
      maxmemoryPolicy: MaxmemoryPolicy.ALLKEYS_LRU,
      redisConfig: { appendonly: 'no', save: '60 1' },
    });
    const containers = [{ name: 'app', env: connection.env({ style: EnvStyle.HOST, url: true }) }];
    const template = { spec: { initContainers: [connection.waitForMaster()], containers } };
    new k8s.KubeDeployment(chart, 'app', {
      metadata: { name: 'app' },
      spec: { selector: {}, template },
    });
  },
};

export type AppName = keyof typeof APPS;
export const APP_NAMES = Object.keys(APPS) as AppName[];

export function renderCurrent(name: AppName): Manifest[] {
  const chart = new Chart(new App(), 'baseline');
  APPS[name](chart);
  return JSON.parse(JSON.stringify(chart.toJson()));
}

export function readBaseline(name: AppName): Manifest[] {
  return JSON.parse(gunzipSync(readFileSync(FILE)).toString())[name];
}

export function recordBaseline(): void {
  const manifests = Object.fromEntries(APP_NAMES.map((name) => [name, renderCurrent(name)]));
  writeFileSync(FILE, gzipSync(JSON.stringify(manifests)));
}

/** The workloads whose pods an upgrade from the baseline replaces, such as `StatefulSet redis`. */
export function listRestarts(name: AppName): string[] {
  const describe = ({ kind, metadata }: Manifest) => `${kind} ${metadata.name}`;
  const current = new Map(renderCurrent(name).map((object) => [describe(object), object]));
  const restarts = (old: Manifest) =>
    !isDeepStrictEqual(old.spec?.template, current.get(describe(old))?.spec?.template);
  return readBaseline(name).filter(restarts).map(describe);
}
