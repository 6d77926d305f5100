// Runs `apply` against a simulated cluster, with a simulated clock.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseAllDocuments, stringify } from 'yaml';
import { run } from '../../../cli';
import type { SwitchoverPlan } from '../../../cli/topology/master-types';
import type { Kind } from '../manifests';
import { FakeCluster, REVISION } from './cluster';
import { type Call, failed, fakeKubectl } from './kubectl';

export let cluster: FakeCluster;
export let calls: Call[];
export let clock = 0;
export const sabotage: {
  /** After this many writes, the command line is as good as killed. */
  lastWrite: number;
  /** Answers in place of the cluster, unless it returns false. */
  override?: (call: Call) => Error | string | false;
} = { lastWrite: Number.POSITIVE_INFINITY };

jest.mock('node:timers/promises', () => ({
  setTimeout: async () => {
    clock += 5000;
    cluster.tick();
  },
}));
jest.mock('../../../cli/topology/sentinel/status', () => ({
  ...jest.requireActual('../../../cli/topology/sentinel/status'),
  readStatus: async () => cluster.state,
}));
jest.mock('../../../cli/topology/sentinel/switchover', () => ({
  planSwitchover: (_: unknown, { to }: { to: string }) => ({ to }),
  switchOver: async (_: unknown, { to, afterHandover }: SwitchoverPlan) => {
    if (cluster.switchoverError) return { problem: cluster.switchoverError };
    cluster.master = to;
    cluster.writes.push(`switchover ${to}`);
    await afterHandover?.();
    return {};
  },
}));

export const folder = mkdtempSync(join(tmpdir(), 'apply-'));
export const file = join(folder, 'release.yaml');
afterAll(() => rmSync(folder, { recursive: true }));
beforeEach(() => {
  cluster = new FakeCluster();
  sabotage.override = undefined;
  jest.spyOn(Date, 'now').mockImplementation(() => clock);
  calls = fakeKubectl((call) =>
    cluster.writes.length >= sabotage.lastWrite
      ? failed('killed')
      : sabotage.override?.(call) || cluster.kubectl(call),
  );
});

export const sized = (memoryLimit: string, size: string) => ({
  resources: { redis: { memoryLimit } },
  storage: { persistentVolumeClaim: { size } },
});
export function advanceClock(milliseconds: number): void {
  clock += milliseconds;
}

export const BASE = { name: 'redis', engine: { redis: '8.2.13' }, ...sized('256Mi', '1Gi') };
export const EMPTY_DIR = { storage: { emptyDir: {} } };
export const inClass = (storageClassName: string) => ({
  storage: { persistentVolumeClaim: { size: '1Gi', storageClassName } },
});
export const DOUBLED = sized('512Mi', '2Gi');
export const USERS = { auth: { acl: {} } };

export function apply(settings: object = {}, flags = ['--yes']) {
  writeFileSync(file, stringify({ ...BASE, ...settings }));
  return run(['apply', file, ...flags]);
}

export async function succeed(settings: object = {}, flags?: string[]) {
  const result = await apply(settings, flags);
  if (result.code) throw new Error(result.stderr);
  return result;
}

export async function install(settings: object = {}) {
  await succeed(settings);
  cluster.writes.length = 0;
}

export const sizes = () =>
  cluster.all('PersistentVolumeClaim').map(({ spec }) => spec.resources.requests.storage);
/** The verbs of the writes. */
export const verbs = () => cluster.writes.map((line) => line.split(' ')[0]);
export const secret = () => cluster.find('Secret', 'redis').data;

/** What is on the cluster, without what is random or depends on the way there. */
export const inventory = () =>
  cluster.objects
    .filter(({ kind }) => kind !== REVISION)
    .map((object) =>
      JSON.stringify([
        object.kind,
        object.metadata.name,
        object.metadata.deletionTimestamp,
        'spec' in object && object.spec,
        object.kind === 'Secret' && Object.keys(object.data ?? {}).sort(),
      ]),
    )
    .sort();

/** Renders the release file once: a hundred applies then take seconds. */
export async function rendered(): Promise<string> {
  const { output = '' } = await run(['synth', file]);
  const items = parseAllDocuments(output).map((each) => each.toJSON());
  const json = JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
  writeFileSync(join(folder, 'manifests.json'), json);
  return join(folder, 'manifests.json');
}

export const TUNED = { redisConfig: { hz: 20 } };

export const SOURCE = { from: { server: { host: 'redis.example.org' } } };

export const flat = (text = '') => text.replace(/\s+/g, ' ');

export const BACKUPS = { backup: { schedule: '0 2 * * *', to: { volume: 'backups' } } };

/** Adds an object of a Helm chart. */
export function addForeign(kind: Kind, name: string, spec = {}) {
  cluster.add(kind, name, { spec }).metadata.labels = {};
}

/** Applies settings, and is killed after the first write that matches. */
export async function interrupt(settings: object, last: RegExp) {
  sabotage.override = () => cluster.writes.some((each) => last.test(each)) && failed('killed');
  expect((await apply(settings, ['--yes', '--checked'])).code).toBe(1);
  sabotage.override = undefined;
  cluster.writes.length = 0;
}

export const SNAPSHOTS = { redisConfig: { appendonly: 'no', save: '300 1' } };

export const CACHE = { redisConfig: { appendonly: 'no' } };

export async function installMigration(settings = {}): Promise<void> {
  cluster.add('Secret', 'redis', { data: { 'redis-password': btoa('old') } });
  await install({ migration: SOURCE, ...settings });
}

/** Compares the manifests for these settings with the cluster. */
export async function diff(settings: object, ...flags: string[]) {
  writeFileSync(file, stringify({ ...BASE, namespace: 'shop', ...settings }));
  const { output = '', stderr = '', code = 0 } = await run(['diff', await rendered(), ...flags]);
  return { output, stderr, code };
}
