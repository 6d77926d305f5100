import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { App, Chart } from 'cdk8s';
import { BackupStore, Redis } from '../../../lib';
import { type Kind, type Manifest, ofKind } from '../manifests';
import type { Answer, Call, Script } from './kubectl';

// A scripted cluster for backup, restore and promote. test/integration/sentinel/operations.test.ts
// runs their scripts, and the e2e tests run the whole commands.

const chart = new Chart(new App(), 'test', { namespace: 'shop' });
new Redis(chart, 'redis', { backup: { schedule: '0 2 * * *', to: BackupStore.volume('store') } });
const objects: Manifest[] = chart.toJson();
export const findObject = <K extends Kind>(kind: K) => ofKind(objects, kind)[0];
export const RDB = Buffer.from('REDIS0012data\xff12345678', 'latin1');
const STREAMED = Buffer.concat([RDB, Buffer.from('ab'.repeat(20))]);
export const ADDRESSES = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
export const LISTING = `shop.redis.3f9a1c2e
${RDB.length};shop.redis.3f9a1c2e.2026-12-24T02-00-10Z.4001-keys.rdb
90;shop.redis.3f9a1c2e.2026-12-25T02-00-09Z.1-keys.suspect.rdb
70;shop.redis.00000000.2026-12-26T02-00-09Z.7-keys.rdb
`;
export const COPIES = `POD      REDIS    KEYS
redis-0  down     -
redis-1  replica  7
redis-2  replica  7
newest=2
`;

export let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'data-'));
  writeFileSync(join(folder, 'dump.rdb'), RDB);
});
afterEach(() => rmSync(folder, { recursive: true }));
export const at = (name: string) => join(folder, name);

export interface Cluster {
  readonly isMasterLost?: boolean;
  readonly isNodeDown?: boolean;
  /** Changes what a member's probe prints. */
  readonly probe?: (text: string, pod: string) => string;
  /** The NetworkPolicies, instead of the release's own. */
  readonly policies?: object[];
  /** Answers instead of the cluster, unless it returns undefined. */
  readonly instead?: (call: Call) => Answer | Promise<Answer>;
}

export function cluster({
  isMasterLost,
  isNodeDown,
  policies,
  probe,
  instead,
}: Cluster = {}): Script {
  let master = 0;
  const info = (ordinal: number) => {
    if (ordinal === 0 && isMasterLost) return '';
    const role = ordinal === master ? 'master' : 'slave\nmaster_link_status:up';
    return `role:${role}\nmaster_host:${ADDRESSES[master]}\nmaxmemory:1000\ndb0:keys=7,expires=0`;
  };
  const pod = (name: string, nodeName: string) => ({
    metadata: { name },
    spec: { nodeName, containers: [{ name: 'redis' }] },
    status: {
      phase: 'Running',
      podIP: '10.1.0.9',
      conditions: [{ type: 'Ready', status: 'True' }],
      containerStatuses: [{ name: 'helper', restartCount: 0, state: { running: {} } }],
    },
  });
  const conditions = [{ type: 'Ready', status: isNodeDown ? 'Unknown' : 'True' }];
  const answerFromApi = ({ args: [verb, what], line, input }: Call): Answer => {
    const helper = /helper=(\S+)/.exec(line)?.[1];
    if (verb !== 'get') return input;
    if (helper) return [pod(`${helper}-x7k2p`, 'n0')];
    if (line.startsWith('get cronjobs.batch redis-backup')) return findObject('CronJob');
    if (what.startsWith('networkpolicies')) return policies ?? [findObject('NetworkPolicy')];
    if (what === 'statefulsets.apps') return [findObject('StatefulSet')];
    if (what === 'pods') return [0, 1, 2].map((each) => pod(`redis-${each}`, `n${each}`));
    if (what === 'nodes') return [{ metadata: { name: 'n2', labels: {} }, status: { conditions } }];
    return [];
  };
  const answerFromPod = ({ args, line }: Call): Answer => {
    const podName = args[1];
    if (args.includes('load.sh')) return 'keys=4001\nused_memory=500\n';
    if (args.includes('dump.sh')) return STREAMED;
    if (line.includes('rclone lsf')) return LISTING;
    if (line.includes('rclone cat')) return RDB;
    if (line.includes('/status.sh')) return COPIES;
    if (line.endsWith('/choose-copy.sh')) master = Number(podName.at(-1));
    const text = `=== members\n${ADDRESSES.join(' ')}\n=== info\n${info(Number(podName.at(-1)))}
=== sentinel\nip\n${ADDRESSES[master]}\n=== quorum\nOK 3\n`;
    return probe?.(text, podName) ?? text;
  };
  return async (call) => {
    const given = await instead?.(call);
    if (given !== undefined) return given;
    return call.args[0] === 'exec' ? answerFromPod(call) : answerFromApi(call);
  };
}

export const created = <K extends Kind>(calls: readonly Call[], kind: K): Manifest<K>[] =>
  calls
    .filter(({ args, input }) => args[0] === 'create' && input !== '')
    .map(({ input }) => JSON.parse(input))
    .filter((object) => object.kind === kind);

export function expectNoHelpers(calls: readonly Call[]): void {
  const deleted = calls.filter(({ args }) => args[0] === 'delete').map(({ args }) => args[1]);
  const jobs = created(calls, 'Job').map(({ metadata }) => `job/${metadata.name}`);
  expect(deleted.sort()).toEqual(jobs.sort());
}

export const restore = (backup = at('dump.rdb')) => ['restore', backup, '--save-to', at('old.rdb')];
