import { RedisStorage, StorageMedium } from '../../lib';
import { refusal, render } from '../support';

describe('memory and storage', () => {
  it('fit by default', () => {
    expect(render().directives('redis.conf')).toContain('maxmemory 535mb');
  });

  it('follow the memory limit', () => {
    const props = {
      resources: { redis: { memoryLimit: '4Gi' } },
      storage: RedisStorage.persistentVolumeClaim({ size: '13Gi' }),
    };
    const lines = render(props).directives('redis.conf');
    expect(lines).toEqual(
      expect.arrayContaining([
        'maxmemory 2560mb',
        'repl-backlog-size 128mb',
        'client-output-buffer-limit replica 640mb 320mb 60',
      ]),
    );
  });

  it('count a volume in memory, and an emptyDir without limit not', () => {
    const memory = RedisStorage.emptyDir({ medium: StorageMedium.MEMORY, sizeLimit: '3Gi' });
    const resources = { redis: { memoryLimit: '4Gi' } };
    expect(render({ storage: memory, resources }).directives('redis.conf')).toContain(
      'maxmemory 535mb',
    );
    expect(
      render({ storage: RedisStorage.emptyDir(), resources }).directives('redis.conf'),
    ).toContain('maxmemory 2560mb');
    expect(
      render({ storage: RedisStorage.emptyDir({ sizeLimit: '13Gi' }), resources }).directives(
        'redis.conf',
      ),
    ).toContain('maxmemory 2560mb');
  });

  it.each([
    ['a claim', RedisStorage.persistentVolumeClaim({ size: '2674Mi' })],
    ['an emptyDir', RedisStorage.emptyDir({ sizeLimit: '2674Mi' })],
  ])('fails for %s that is smaller than five times the data', (_, storage) => {
    expect(refusal(() => render({ storage }))).toMatch(
      /^storage: .*\(got "2674Mi", allowed: at least 2675Mi/,
    );
    expect(() => render({ storage, maxmemory: '534Mi' })).not.toThrow();
  });

  it("fails for a limit on the node's disk in which the volume of the pod does not fit", () => {
    const resources = { redis: { ephemeralStorageLimit: '1Gi' } };
    expect(refusal(() => render({ storage: RedisStorage.emptyDir(), resources }))).toMatch(
      /^storage: .*\(got "1Gi"/,
    );
    expect(
      refusal(() => render({ storage: RedisStorage.emptyDir({ sizeLimit: '8Gi' }), resources })),
    ).toMatch(/^storage: .*\(got "1Gi"/);
    expect(() =>
      render({
        storage: RedisStorage.emptyDir(),
        resources: { redis: { ephemeralStorageLimit: '3Gi' } },
      }),
    ).not.toThrow();
    expect(() => render({ resources })).not.toThrow();
  });

  it('count the thresholds of the user', () => {
    const storage = RedisStorage.persistentVolumeClaim({ size: '2675Mi' });
    expect(() => render({ storage })).not.toThrow();
    for (const [directive, value] of [
      ['auto-aof-rewrite-percentage', '100'],
      ['auto-aof-rewrite-min-size', '8gb'],
    ])
      expect(refusal(() => render({ storage, redisConfig: { [directive]: value } }))).toMatch(
        /^storage: /,
      );
  });
});
