import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { finished } from 'node:stream/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { App, Chart } from 'cdk8s';
import { run } from '../../../../cli';
import { CommandError } from '../../../../cli/errors';
import { Kubectl } from '../../../../cli/kube';
import { HEADER_BYTES, parseHeader } from '../../../../cli/operations/backup/header';
import { BackupStore, RedisCluster } from '../../../../lib';
import { type Answer, type Call, failed, skipWaits } from '../../../support/cli/kubectl';
import { ShardedCluster } from '../../../support/cli/sharded-cluster';
import { createTar } from '../../../support/cli/tar';
import { type Manifest, ofKind } from '../../../support/manifests';
import { until } from '../../../support/servers/poll';

// backup download and restore with scripted shards. test/integration/shards/shards-backup.test.ts runs their
// scripts.

const chart = new Chart(new App(), 'test', { namespace: 'shop' });
new RedisCluster(chart, 'redis', {
  backup: { schedule: '@daily', to: BackupStore.volume('store') },
});
const objects: Manifest[] = chart.toJson();
const filter = (kind: string) => objects.filter((each) => each.kind === kind);

const rdb = (fields = '') => Buffer.from(`REDIS0012${fields}\xff12345678`, 'latin1');
const HALVES = 'shard0.rdb 10 0-8191\nshard1.rdb 10 8192-16383\n';

/** Removed only after the run, because a restore that has failed may still be saving to it. */
let folder: string;
const at = (name: string) => join(folder, name);
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'shards-'));
  writeFileSync(at('backup'), createTar({ 'shards.txt': HALVES }));
});

/** A gate takes a while to close, so that the command can act too early. */
const GATE_MS = 50;

const HELPER = {
  metadata: { name: 'helper' },
  spec: { containers: [{ name: 'helper' }] },
  status: { podIP: '10.1.0.9', containerStatuses: [{ name: 'helper', state: { running: {} } }] },
};

const variable = ({ args }: Call, name: string) =>
  args.find((word) => word.startsWith(`${name}=`))?.slice(name.length + 1);

/** The answers that do not depend on the state of the shards. */
function fixedAnswer({ args, line, input }: Call): Answer {
  if (args[0] === 'create') return input;
  if (args[0] === 'get' && line.includes('helper=')) return [HELPER];
  if (args[1] === 'statefulsets.apps') return filter('StatefulSet');
  if (args[1].startsWith('networkpolicies')) return filter('NetworkPolicy');
  if (args.includes('dump.sh')) return rdb(args[1]);
  return undefined;
}

/** Three shards. Records the closed gates and the saved file at the time of each replacement. */
function shards(instead?: (call: Call) => Answer, stoppingPod?: string) {
  const fake = new ShardedCluster();
  const closed = new Set<string>();
  const replaced: object[] = [];
  let stops = 0;
  const distribute = (call: Call): Answer => {
    if (call.args.at(-1) === 'check') return 'keys=7\nused_memory=50\n';
    const [files, targets, claim] = ['FILES', 'TARGETS', 'CLAIM'].map((n) => variable(call, n));
    replaced.push({
      files,
      targets,
      claim,
      closed: [...closed].sort(),
      saved: existsSync(at('old.tar')),
    });
    if (claim === 'yes') Object.assign(fake, { ghosts: [] }).member(1, 0).slots = '5461-10921';
    return '';
  };
  fake.instead = (call) => {
    const given = instead?.(call);
    if (given !== undefined) return given;
    return call.args.includes('distribute.sh') ? distribute(call) : fixedAnswer(call);
  };
  const { exec } = Kubectl.prototype;
  jest.spyOn(Kubectl.prototype, 'exec').mockImplementation(async function (this: Kubectl, ...args) {
    const [pod, command, { input, onLine } = {}] = args;
    if (!command.includes('gate.sh')) return exec.apply(this, args);
    await sleep(GATE_MS);
    onLine?.('state=closed');
    if (pod === stoppingPod && stops++ === 0) return '';
    closed.add(pod);
    await finished((input as NodeJS.ReadableStream).resume());
    closed.delete(pod);
    return '';
  });
  return { fake, closed, replaced };
}

function loseShard(fake: ShardedCluster): void {
  const { slots } = fake.member(1, 0);
  fake.ghosts = [`${'f'.repeat(40)} :0@0 master,fail,noaddr - 0 0 1 disconnected ${slots}`];
  fake.member(1, 0).slots = '';
  fake.problem = 'lost-shard: shard 1 has lost its volumes';
}

function moveSlot(fake: ShardedCluster): void {
  fake.member(0, 0).slots = '0-5461';
  fake.member(1, 0).slots = '5462-10921';
}

const membersOf = (...numbers: number[]) =>
  numbers.flatMap((shard) => [`redis-shard${shard}-0`, `redis-shard${shard}-1`]);

const restore = (backup: string, ...words: string[]) =>
  run(['restore', backup, '--save-to', at('old.tar'), '--yes', ...words]);
const untar = (file: string, name: string) =>
  execFileSync('tar', ['-xOf', at(file), name], { encoding: 'latin1' });
const created = ({ calls }: ShardedCluster): Manifest[] =>
  calls.filter(({ args }) => args[0] === 'create').map(({ input }) => JSON.parse(input));

describe('restore', () => {
  it('sends two files to three shards, once all are blocked and saved', async () => {
    const { closed, replaced } = shards();
    const { stderr, code } = await restore(at('backup'));
    expect(code).toBeUndefined();
    expect(stderr).toContain('not at one moment');
    expect(replaced).toEqual([
      {
        files: 'shard0.rdb/0-8191 shard1.rdb/8192-16383',
        targets: '10.0.0.0/0-5460 10.0.1.0/5461-10921 10.0.2.0/10922-16383',
        claim: 'no',
        closed: membersOf(0, 1, 2),
        saved: true,
      },
    ]);
    expect(closed.size).toBe(0);
    expect(untar('old.tar', 'shard2.rdb')).toContain('redis-shard2-0');
    expect(readdirSync(folder)).toEqual(['backup', 'old.tar']);
  });

  it('replaces one shard, and takes the saved file back only for that shard', async () => {
    const { replaced } = shards();
    const { stderr } = await restore(at('backup'), '--shard', '0');
    expect(stderr).toMatch(/To undo.*old\.tar redis --shard=0/);
    expect(replaced).toMatchObject([{ files: 'shard0.rdb/0-8191', closed: membersOf(0) }]);
    const undo = (...words: string[]) => run(['restore', at('old.tar'), '--dry-run', ...words]);
    expect(await undo()).toMatchObject({ code: 1, stderr: expect.stringMatching(/5461-16383/) });
    expect((await undo('--shard=0')).code).toBeUndefined();
  });

  it.each([
    ['a backup', () => at('backup'), 'shard0.rdb/0-8191 shard1.rdb/8192-16383'],
    ['nothing', () => 'empty', ''],
  ])('gives a lost shard its slots and %s, and touches no other', async (_, backup, files) => {
    const { fake, replaced } = shards();
    loseShard(fake);
    expect((await restore(backup(), '--shard', '1')).code).toBeUndefined();
    const targets = '10.0.1.0/5461-10921';
    expect(replaced).toEqual([
      { files, targets, claim: 'yes', closed: membersOf(1), saved: false },
    ]);
  });

  it.each([[[]], [['--shard=2']]])('names the lost shard if asked for %j', async (words) => {
    const { fake, replaced } = shards();
    loseShard(fake);
    expect((await restore(at('backup'), ...words)).stderr).toContain('--shard=1');
    expect(replaced).toEqual([]);
  });

  it('takes the RDB file of an earlier release of its name only by name', async () => {
    const file = 'shop.redis.3f9a1c2e.2026-12-24T02-00-10Z.7-keys.rdb';
    const { replaced } = shards(({ line }) => {
      if (line.startsWith('get cronjobs.batch redis-backup')) return filter('CronJob')[0];
      if (line.includes('rclone lsf')) return `shop.redis.3f9a1c2e\n${rdb().length};${file}\n`;
      return line.includes('rclone cat') ? rdb() : undefined;
    });
    expect((await restore('latest')).code).toBe(1);
    expect(replaced).toEqual([]);
    expect((await restore(file)).code).toBeUndefined();
    expect(replaced).toMatchObject([{ files: 'dump.rdb/0-16383' }]);
  });

  it('leaves a shard empty beside full ones only if told so', async () => {
    const { replaced } = shards(({ args }) =>
      args.includes('check') ? 'keys=2009\nused_memory=50\nmaster_keys=1005,1004,0' : undefined,
    );
    const { stderr, code } = await restore(at('backup'));
    expect({ code, replaced }).toEqual({ code: 1, replaced: [] });
    expect(stderr).toMatch(/shard1.*1004.*redis-shard2 empty/s);
    expect((await restore(at('backup'), '--allow-empty-shards')).code).toBeUndefined();
    expect(replaced).toHaveLength(1);
  });

  it('counts the shards that keep their data as full ones, but not for `empty`', async () => {
    const { fake, replaced } = shards(({ args }) =>
      args.includes('check') ? 'keys=0\nused_memory=0\nmaster_keys=0' : undefined,
    );
    const { stderr, code } = await restore(at('backup'), '--shard=1');
    expect({ code, replaced }).toEqual({ code: 1, replaced: [] });
    expect(stderr).toMatch(/redis-shard1 empty.*--allow-empty-shards/s);
    expect(stderr).not.toContain('add --shard');
    loseShard(fake);
    expect((await restore('empty', '--shard=1')).code).toBeUndefined();
  });

  it('prints an undo command that may empty the shard again', async () => {
    shards().fake.member(1, 0).keys = 0;
    const { stderr } = await restore(at('backup'), '--shard=1');
    expect(stderr).toMatch(/To undo.*--shard=1 --allow-empty-shards/);
  });

  it('empties no shard that has its data', async () => {
    const { replaced } = shards();
    expect((await restore('empty', '--shard', '1')).code).toBe(1);
    expect(replaced).toEqual([]);
  });

  it.each<[string, (call: Call) => Answer]>([
    [
      'a shard has no room',
      ({ args }) => (args.includes('check') ? 'keys=7\nused_memory=101' : undefined),
    ],
    [
      'a save is cut short',
      ({ args }) =>
        args[1] === 'redis-shard1-0' && args.includes('dump.sh') ? 'REDIS' : undefined,
    ],
  ])('changes nothing if %s', async (_, instead) => {
    const { closed, replaced } = shards(instead);
    expect((await restore(at('backup'))).code).toBe(1);
    expect(replaced).toEqual([]);
    expect(closed.size).toBe(0);
    expect(readdirSync(folder)).toEqual(['backup']);
  });

  it('saves no shard while its clients can still write', async () => {
    const saves: boolean[] = [];
    const { closed } = shards(({ args }) => {
      if (args.includes('dump.sh')) saves.push(closed.has(args[1]));
      return undefined;
    });
    await restore(at('backup'));
    expect(saves).toEqual([true, true, true]);
  });

  it('changes nothing once a master no longer blocks its clients', async () => {
    const { replaced } = shards(undefined, 'redis-shard0-0');
    expect((await restore(at('backup'))).code).toBe(1);
    expect(replaced).toEqual([]);
  });

  it('blocks the clients of a replica again if it restarts', async () => {
    const replica = 'redis-shard0-1';
    const { closed } = shards(undefined, replica);
    const spy = jest.mocked(Kubectl.prototype.exec);
    const exec = spy.getMockImplementation() as Kubectl['exec'];
    spy.mockImplementation(async function (this: Kubectl, ...args) {
      if (args[1].at(-1) === 'replace') await until('its gate', 20, () => closed.has(replica));
      return exec.apply(this, args);
    });
    expect((await restore(at('backup'))).code).toBeUndefined();
    expect([...closed]).toEqual([]);
  });

  it.each<[string, (fake: ShardedCluster) => unknown]>([
    ['keys have moved', moveSlot],
    ['the manager says', (fake) => Object.assign(fake, { problem: 'no-room: shard 0 is full' })],
    ['redis-shard1-1', (fake) => Object.assign(fake.member(1, 1), { heldBack: true })],
  ])('checks the shards again after the test load: %s', async (reason, change) => {
    skipWaits();
    const { fake, replaced } = shards(({ args }) => {
      if (args.includes('check')) change(fake);
      return undefined;
    });
    const { stderr } = await restore(at('backup'));
    expect(stderr).toContain(reason);
    expect(replaced).toEqual([]);
  });

  it('gives no lost slots away while another shard has no master', async () => {
    skipWaits();
    const { fake, replaced } = shards();
    loseShard(fake);
    fake.member(2, 0).silent = 'dead';
    const { stderr } = await restore('empty', '--shard=1');
    expect(stderr).toContain('shard 2 has no master');
    expect(replaced).toEqual([]);
  });

  it.each([
    ['notes.txt', HALVES],
    ['shards.txt', '../dump.rdb 10 0-16383\n'],
  ])('refuses an archive that begins with %s: %j', async (name, index) => {
    writeFileSync(at('backup'), createTar({ [name]: index }));
    const { replaced } = shards();
    expect((await restore(at('backup'))).code).toBe(1);
    expect(replaced).toEqual([]);
  });

  it('lets clients in again after a failure, and names the saved file', async () => {
    const { closed } = shards(({ args }) => (args.includes('replace') ? failed('EOF') : undefined));
    const { stderr = '', code } = await restore(at('backup'));
    expect(stderr.trim().split('\n').at(-1)).toMatch(/only a part of the keys.*old\.tar/);
    expect(code).toBe(1);
    expect(closed.size).toBe(0);
  });

  it('sizes the helper for a large RDB file, and names the engine that reads it', async () => {
    const { fake } = shards();
    writeFileSync(at('dump.rdb'), rdb('\xfa\x09redis-ver\x058.2.3\xfa\x08used-mem\x0a4294967296'));
    await restore(at('dump.rdb'), '--dry-run');
    const [job] = ofKind(created(fake), 'Job');
    const [ingress, egress] = ofKind(created(fake), 'NetworkPolicy');
    expect(job.spec.template.spec.containers[0].resources.limits.memory).toBe('5184Mi');
    const check = fake.calls.find(({ args }) => args.includes('check')) as Call;
    expect(variable(check, 'FILES')).toBe('dump.rdb/0-16383');
    expect(variable(check, 'UNREADABLE')).toMatch(/redis 8\.2\.3 .* valkey 9\.1.* newest redis/);
    const members = ofKind(objects, 'NetworkPolicy')[0].spec.podSelector;
    expect(ingress.spec.podSelector).toEqual(members);
    expect(egress.spec.egress[0].to[0].podSelector).toEqual(members);
  });
});

describe('backup download', () => {
  const download = () => run(['backup', 'download', '--to', at('now.tar')]);

  it("saves each shard's replica, with its slots", async () => {
    shards();
    expect((await download()).stderr).toContain('not one moment');
    expect(untar('now.tar', 'shards.txt')).toContain('shard1.rdb 10 5461-10921\n');
    expect(untar('now.tar', 'shard1.rdb')).toBe(rdb('redis-shard1-1').toString('latin1'));
  });

  it.each<[string, (fake: ShardedCluster) => void]>([
    ['slots move', (fake) => Object.assign(fake.member(0, 0), { moving: true })],
    ['a shard is lost', loseShard],
    ['slots have moved', moveSlot],
  ])('keeps no file if %s meanwhile', async (_, change) => {
    const { fake } = shards(({ args }) => {
      if (args[1] === 'redis-shard2-1' && args.includes('dump.sh')) change(fake);
      return undefined;
    });
    expect((await download()).code).toBe(1);
    expect(readdirSync(folder)).toEqual(['backup']);
  });

  it('writes no file that lacks a shard', async () => {
    loseShard(shards().fake);
    expect((await download()).code).toBe(1);
    expect(readdirSync(folder)).toEqual(['backup']);
  });

  it('saves the master of a replica that is not in sync', async () => {
    shards().fake.member(1, 1).heldBack = true;
    await download();
    expect(untar('now.tar', 'shard1.rdb')).toContain('redis-shard1-0');
  });

  it('keeps no file if a shard does not send its data', async () => {
    shards(({ args }) =>
      args[1] === 'redis-shard1-1' && args.includes('dump.sh') ? failed('gone') : undefined,
    );
    expect(await download()).toMatchObject({ code: 1, stderr: expect.stringContaining('gone') });
    expect(readdirSync(folder)).toEqual(['backup']);
  });
});

describe('the start of an archive', () => {
  const dump = `REDIS0012\xfa\x09redis-ver\x058.2.1${'x'.repeat(HEADER_BYTES)}`;
  const read = (bytes: number) =>
    parseHeader('backup', createTar({ 'shards.txt': HALVES, 'a.rdb': dump }).subarray(0, bytes));

  it.each([2000, HEADER_BYTES])('tells the engine from %i bytes', async (bytes) => {
    expect((await read(bytes)).engine).toEqual({ family: 'redis', version: '8.2.1' });
  });

  it.each([300, 520, 1100])('is refused if it ends after %i bytes', (bytes) =>
    expect(read(bytes)).rejects.toThrow(CommandError),
  );
});
