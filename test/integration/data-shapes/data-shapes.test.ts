// Restore and scaling with data as people have it: many tiny keys, a hot slot, and keys of half a
// member's memory. The kernel enforces the memory limit of each member and of the helper pod.

import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import type { Redis } from 'ioredis';
import { parseFields } from '../../../cli/release';
import { MemoryCgroup, removeCgroup } from '../../support/servers/cgroup';
import { requireEngine } from '../../support/servers/engines';
import {
  fillLargeKey,
  fingerprint,
  KEY_TYPES,
  type KeyType,
} from '../../support/servers/large-keys';
import { ShardsRestore, SLOTS } from '../../support/servers/shards-restore';
import { ShardsRun } from '../../support/servers/shards-run';
import { isNightly, nightlyEngine } from '../../support/tier';

/** At night, the default size. */
const MEBIBYTES = isNightly ? 1024 : 192;
const PATIENT = { commandTimeout: 120_000, connectTimeout: 20_000 };
/** One for each shard. Only the last one's slot, 15495, moves to a fourth shard. */
const LARGE_KEYS = ['b', 'c', 'a'];
/** Its slot moves too. It has more keys than a move may have. */
const HOT = { tag: '{hot10}', slot: 4850, keys: isNightly ? 1_000_000 : 110_000 };
/** Sizes of elements, in bytes. The second is about 1% of the memory limit. */
const [MEDIUM, HUGE] = [MEBIBYTES * 150, MEBIBYTES * 9000];

/** Three of the six types, in an order and with sizes of elements that depend on the seed. */
async function sampleShapes(half: string) {
  const types = fc.shuffledSubarray([...KEY_TYPES], { minLength: 6 });
  const sizes = fc.array(fc.constantFrom(200, 5000, MEDIUM, HUGE), { minLength: 6 });
  const [[order, bytes]] = await fc.sample(fc.tuple(types, sizes), { numRuns: 1 });
  const shapes = order.map((type, index) => {
    // A move refuses huge elements, and a restore refuses them in a set.
    const most = index % 3 === 2 || type === 'set' ? MEDIUM : HUGE;
    return { type, elementBytes: Math.min(bytes[index], most) };
  });
  return half === 'first' ? shapes.slice(0, 3) : shapes.slice(3);
}

const folder = mkdtempSync(join(tmpdir(), 'data-shapes-'));
afterAll(() => rmSync(folder, { recursive: true }));

const cgroups = new Map<string, MemoryCgroup>();
function limitMemory(pod: string): string {
  const cgroup = cgroups.get(pod) ?? new MemoryCgroup(MEBIBYTES * 2 ** 20);
  cgroups.set(pod, cgroup);
  return cgroup.folder;
}

let run: ShardsRun;
let restore: ShardsRestore;
afterEach(async () => {
  await restore.stopHelper();
  await run.release.close();
  await Promise.all([...cgroups.values()].map((cgroup) => removeCgroup(cgroup.folder)));
  cgroups.clear();
});

const ask = <T>(member: number, work: (redis: Redis) => Promise<T>) =>
  run.release.ask(member, work, PATIENT);

/** A string this large comes from a backup, because the release's limit keeps clients from it. */
async function writeLargeKey(
  redis: Redis,
  key: string,
  { type, ...size }: { type: KeyType; bytes: number; elementBytes: number },
): Promise<void> {
  const [, limit] = await redis.config('GET', 'proto-max-bulk-len');
  await redis.config('SET', 'proto-max-bulk-len', '1gb');
  await fillLargeKey(redis, key, type, size);
  await redis.config('SET', 'proto-max-bulk-len', limit);
}

async function fillHotSlot(redis: Redis): Promise<void> {
  const script = "for n = 1, 10000 do redis.call('SET', KEYS[1] .. n, 1, 'EX', 36000) end";
  for (let page = 0; page < HOT.keys / 10_000; page++)
    await redis.eval(script, 1, `${HOT.tag}${page}:`);
}

/** Packs the masters' snapshots, and returns the variables that restore them. */
async function backUp(masters: number[], replicas: number[]) {
  const { release } = run;
  const files = masters.map((_, shard) => `shard${shard}.rdb`);
  for (const [shard, master] of masters.entries()) {
    await ask(master, (redis) => redis.save());
    copyFileSync(join(release.dataDirectory(master), 'dump.rdb'), join(folder, files[shard]));
  }
  writeFileSync(join(folder, 'shards.txt'), '');
  execFileSync('tar', ['-cf', 'backup.tar', 'shards.txt', ...files], { cwd: folder });
  const address = (member: number) => release.network.address(member);
  return {
    FILES: files.map((file, shard) => `${file}/${SLOTS[shard]}`).join(' '),
    TARGETS: masters.map((master, shard) => `${address(master)}/${SLOTS[shard]}`).join(' '),
    REPLICAS: replicas.map(address).join(' '),
  };
}

test.each(isNightly ? ['first', 'second'] : ['first'])(
  'restore, scale-out and a drain keep large keys of the %s half of the types',
  async (half) => {
    const keys = await sampleShapes(half);
    run = new ShardsRun({
      engine: requireEngine(nightlyEngine ?? 'valkey-9.1'),
      redis: { resources: { redis: { memoryLimit: `${MEBIBYTES}Mi` } } },
      cgroup: limitMemory,
    });
    const { release } = run;
    restore = new ShardsRestore(release);
    await run.start(3000);
    let masters = await release.settled();
    const [, maxmemory] = await ask(masters[0], (redis) => redis.config('GET', 'maxmemory'));
    const bytes = Number(maxmemory) / 2;
    for (const [shard, shape] of keys.entries())
      await ask(masters[shard], (redis) =>
        writeLargeKey(redis, LARGE_KEYS[shard], { ...shape, bytes }),
      );
    await ask(masters[0], fillHotSlot);
    masters = await release.settled();
    const replicas = release.numbers.filter((member) => !masters.includes(member));

    const readLargeKeys = (members: number[]) =>
      Promise.all(
        members.map((member, index) =>
          ask(member, async (redis) => {
            await redis.readonly();
            return fingerprint(redis, LARGE_KEYS[index], keys[index].elementBytes);
          }),
        ),
      );
    const countKeys = () => Promise.all(masters.map((each) => ask(each, (r) => r.dbsize())));
    const [largeKeys, counts] = [await readLargeKeys(masters), await countKeys()];
    const elections = release.elections;

    const variables = await backUp(masters, replicas);
    let distribute = await restore.startHelper(folder);
    const refusal = await distribute('check', { ...variables, LARGEST: '100' }, 'backup.tar');
    expect(refusal).toEqual({ code: 1, output: expect.stringContaining(`${keys[0].type} "b"`) });
    distribute = await restore.startHelper(folder);
    const checked = await distribute('check', variables, 'backup.tar');
    expect(parseFields(checked.output).master_keys ?? checked).toBe(String(counts));
    await restore.whileBlocked(masters, replicas, async () => {
      await expect(readLargeKeys(replicas)).rejects.toThrow('NOPERM');
      expect(await distribute('replace', variables)).toMatchObject({ code: 0 });
    });
    await restore.stopHelper();
    expect(await countKeys()).toEqual(counts);
    expect(await readLargeKeys(masters)).toEqual(largeKeys);
    expect(await readLargeKeys(replicas)).toEqual(largeKeys);

    // A string moves whole, and needs five times its size for that: see shards/size-move.test.ts.
    if (keys[2].type === 'string')
      largeKeys[2] = await ask(masters[2], async (redis) => {
        await redis.unlink('a');
        await writeLargeKey(redis, 'a', { ...keys[2], bytes: bytes * 0.22 });
        return fingerprint(redis, 'a', keys[2].elementBytes);
      });

    // A restore delays the TTLs of small keys a little, but a move must keep them exactly.
    await run.seed(3000);
    await run.planned('3 to 4 shards', () => run.resize(4));
    masters = await release.settled();
    expect(await readLargeKeys([masters[0], masters[1], masters[3]])).toEqual(largeKeys);
    const hotKeys = await ask(masters[3], (redis) => redis.cluster('COUNTKEYSINSLOT', HOT.slot));
    expect(hotKeys).toBeGreaterThanOrEqual(HOT.keys);
    expect(release.manager.containers[0].log).toContain('moving 1 slots from shard 0');

    // Now no shard has room for the last large key.
    await ask(masters[2], (redis) =>
      fillLargeKey(redis, 'd', 'list', { bytes, elementBytes: 5000 }),
    );
    await run.apply({ shards: 3, drainingShards: 1 });
    expect(await release.reported('no-room', 180)).toContain('slot 15495');
    for (const [shard, key] of ['b', 'c', 'd'].entries())
      await ask(masters[shard], (redis) => redis.unlink(key));
    await run.expectEven(3);
    await run.expectOldKeys();
    masters = await release.settled();
    const has = await Promise.all(
      masters.map((each) => ask(each, (r) => r.exists('a')).catch(() => 0)),
    );
    const moved = await ask(masters[has.indexOf(1)], (r) =>
      fingerprint(r, 'a', keys[2].elementBytes),
    );
    expect(moved).toEqual(largeKeys[2]);

    expect([...cgroups].filter(([, { kills }]) => kills > 0).map(([pod]) => pod)).toEqual([]);
    expect(release.elections).toEqual(elections);
  },
  1_500_000,
);
