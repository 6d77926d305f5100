import * as fc from 'fast-check';
import { MaxmemoryPolicy } from '../../../../../lib';
import { MEBIBYTE } from '../../../../../lib/core/kubernetes';
import {
  type MemorySettings,
  memoryNeeded,
  roomForData,
} from '../../../../../lib/server/configuration/memory';
import { planSizes } from '../../../../../lib/server/configuration/sizes';
import { refusal, render } from '../../../../support';

const files = { appendOnly: true, snapshots: false, receivesFullSyncs: true, rewrites: {} };
const plan = (mebibytes: number, inputs: Partial<Parameters<typeof planSizes>[0]> = {}) =>
  planSizes({ memoryLimit: mebibytes * MEBIBYTE, buffers: {}, files, ...inputs });

function room(...args: Parameters<typeof plan>): number {
  const { maxmemory, backlog } = plan(...args).memory;
  return (maxmemory - backlog) / MEBIBYTE;
}

describe('the memory rule', () => {
  it.each([
    [64, [26, 2, 16, 16, 6]],
    [1024, [536, 32, 256, 256, 96]],
    [16_384, [8696, 512, 4096, 4096, 512]],
  ])('divides %d MiB into maxmemory, three buffers and the largest value: %j', (limit, sizes) => {
    const { maxmemory, backlog, replicaBuffer, clientBuffers, largestValue } = plan(limit).memory;
    expect([maxmemory, backlog, replicaBuffer, clientBuffers, largestValue]).toEqual(
      sizes.map((size) => size * MEBIBYTE),
    );
  });

  it('gives data half the limit minus 8 MiB, for any persistence and number of members', async () => {
    const limits = fc.integer({ min: 64, max: 1e6 });
    await fc.assert(
      fc.property(limits, fc.boolean(), fc.boolean(), (limit, isSingleServer, appendOnly) => {
        const inputs = { isSingleServer, files: { ...files, appendOnly } };
        expect(room(limit, inputs)).toBe(Math.floor(limit / 2) - 8);
        expect(plan(limit, inputs).warnings).toEqual([]);
      }),
    );
  });

  it('finds the least memory for any room and buffers', async () => {
    const size = fc.integer({ min: 25, max: 4096 }).map((mebibytes) => mebibytes * MEBIBYTE);
    const anyBuffers = fc.record({ backlog: size, replicaBuffer: size }, { requiredKeys: [] });
    await fc.assert(
      fc.property(size, anyBuffers, (wanted, buffers) => {
        const memory = memoryNeeded(wanted, buffers);
        expect(roomForData(memory, buffers)).toBe(wanted);
        expect(roomForData(memory - MEBIBYTE, buffers)).toBeLessThan(wanted);
      }),
    );
  });

  it('takes from the room only what a buffer has beyond its share', () => {
    expect(room(1024, { buffers: { backlog: MEBIBYTE, replicaBuffer: MEBIBYTE } })).toBe(504);
    expect(room(1024, { buffers: { backlog: 132 * MEBIBYTE } })).toBe(404);
    expect(room(1024, { buffers: { replicaBuffer: 356 * MEBIBYTE } })).toBe(404);
  });

  it('gives clients more with a higher limit, even if maxmemory stays the same', () => {
    expect(plan(1024, { maxmemory: '64Mi' }).memory).toMatchObject({
      clientBuffers: 256 * MEBIBYTE,
      largestValue: 96 * MEBIBYTE,
    });
  });

  it('subtracts a volume in memory from the limit', () => {
    const volume = { prop: 'storage', size: 4096 * MEBIBYTE, inMemory: true };
    expect(plan(5120, { volume }).memory).toEqual(plan(1024).memory);
    expect(refusal(() => plan(4096, { volume }))).toMatch(/at least 4160Mi.*volume/);
  });

  it('warns of a higher maxmemory, and names a limit that ends the warning', () => {
    expect(plan(1024, { maxmemory: '536Mi' })).toEqual(plan(1024));
    const higher = { maxmemory: '600Mi' };
    expect(plan(1024, higher).warnings).toEqual([expect.stringMatching(/^maxmemory: .*1146Mi/)]);
    expect(plan(1146, higher).warnings).toEqual([]);
    expect(room(4096, higher)).toBe(room(1024, higher));
  });

  it.each([
    ['717Mi', '716Mi'],
    ['12Mi', '13Mi'],
  ])('refuses a maxmemory of %s, and names %s, which works', (refused, nearest) => {
    expect(refusal(() => plan(1024, { maxmemory: refused }))).toContain(nearest);
    expect(() => plan(1024, { maxmemory: nearest })).not.toThrow();
  });

  it('accepts only a maxmemory and buffers that fit beside a volume in memory', async () => {
    const mebibytes = fc.integer({ min: 1, max: 1024 });
    const size = mebibytes.map((count) => count * MEBIBYTE);
    const anyInputs = fc.record({
      buffers: fc.record({ backlog: size, replicaBuffer: size }, { requiredKeys: [] }),
      maxmemory: fc.option(
        mebibytes.map((count) => `${count}Mi`),
        { nil: undefined },
      ),
    });
    await fc.assert(
      fc.property(mebibytes, anyInputs, (free, inputs) => {
        const volume = { prop: 'storage', size: 8192 * MEBIBYTE, inMemory: true };
        let memory: MemorySettings;
        try {
          memory = plan(8192 + free, { ...inputs, volume }).memory;
        } catch {
          return fc.pre(false);
        }
        const data = memory.maxmemory - memory.backlog;
        expect(data).toBeGreaterThan(0);
        // The replicas and the backlog share one buffer.
        expect(data + Math.max(memory.backlog, memory.replicaBuffer)).toBeLessThan(free * MEBIBYTE);
      }),
    );
  });

  it('refuses a limit below 64Mi', () => {
    expect(refusal(() => plan(63))).toMatch(/^resources.redis.memoryLimit: .*at least 64Mi/);
  });
});

it('limits the backlog and the replica buffer of one server, because a backup is a replica', () => {
  const conf = render({ members: 1 }).files['redis.conf'];
  expect(conf).toMatch(/^repl-backlog-size 1mb$/m);
  expect(conf).toMatch(/^client-output-buffer-limit replica 256mb /m);
});

describe('active defragmentation', () => {
  it('is absent from a release that does not evict', () => {
    expect(JSON.stringify(render({}).files)).not.toMatch(/defrag/);
  });

  it.each(['yes', 'no'])("is tuned, and left to the user's activedefrag %s", (activedefrag) => {
    const cache = render({
      maxmemoryPolicy: MaxmemoryPolicy.VOLATILE_LRU,
      redisConfig: { activedefrag },
    });
    expect(cache.files['redis.conf']).toContain('active-defrag-ignore-bytes 64mb');
    expect(cache.files['redis.conf']).toContain(`activedefrag ${activedefrag}`);
    expect(JSON.stringify(cache.files)).not.toContain('defrag.sh');
  });
});
