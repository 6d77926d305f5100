import { Duration } from 'cdk8s';
import { catchRefusal } from '../../../../cli/release-file';
import { Engine, EngineFamily, type FailoverProps, type RedisProps, Tls } from '../../../../lib';
import { IMAGES } from '../../../../lib/core';
import type { FailoverSettings } from '../../../../lib/sentinel/failover';
import { createRelease, render } from '../../../support';

describe('derived values', () => {
  it.each([
    [1, 1, 0],
    [3, 2, 1],
    [5, 3, 2],
    [7, 4, 3],
    [9, 5, 4],
  ])('for %d members: quorum %d, %d replicas to write', (members, quorum, minReplicasToWrite) => {
    expect(createRelease({ members })).toMatchObject({
      members,
      failover: { quorum, minReplicasToWrite },
    });
  });

  it.each(['4s', '5s', '30s'])('for down-after %s: a lag of 3 s', (downAfter) => {
    expect(createRelease({ failover: { downAfter } }).failover.minReplicasMaxLagSeconds).toBe(3);
  });

  it('failover-timeout follows a long down-after', () => {
    expect(createRelease({ failover: { downAfter: '200s' } }).failover.timeoutMilliseconds).toBe(
      200_000,
    );
  });
});

describe('explicit values replace derived ones', () => {
  it.each<[FailoverProps, Partial<FailoverSettings>]>([
    [{ quorum: 2 }, { quorum: 2 }],
    [{ downAfter: '4500ms' }, { downAfterMilliseconds: 4500 }],
    [{ downAfter: Duration.seconds(7) }, { downAfterMilliseconds: 7000 }],
    [{ timeout: '9s' }, { timeoutMilliseconds: 9000 }],
    [{ minReplicasToWrite: 2 }, { minReplicasToWrite: 2 }],
    [{ minReplicasMaxLag: '1s' }, { minReplicasMaxLagSeconds: 1 }],
  ])('%j', (failover, resolved) => {
    expect(createRelease({ failover }).failover).toMatchObject(resolved);
  });
});

describe('a master whose node is silent is replaced before down-after', () => {
  it.each<[RedisProps, boolean]>([
    [{}, true],
    [{ members: 5 }, true],
    [{ failover: { downAfter: '4s' } }, true],
    [{ failover: { downAfter: '4001ms' } }, false],
    [{ failover: { minReplicasMaxLag: '3s' } }, true],
    [{ failover: { minReplicasMaxLag: '4s' } }, false],
    [{ failover: { minReplicasToWrite: 2 } }, true],
    [{ failover: { allowMinorityWrites: true } }, true],
    [{ failover: { allowMinorityWrites: true, minReplicasToWrite: 0 } }, false],
    [{ members: 5, failover: { allowMinorityWrites: true, minReplicasToWrite: 1 } }, false],
  ])('%j: %s, with and without TLS', (props, isQuick) => {
    expect(createRelease(props).failover.isQuick).toBe(isQuick);
    const tls = Tls.fromSecret('redis-tls');
    expect(createRelease({ ...props, tls }).failover.isQuick).toBe(isQuick);
  });

  it('not if the user sets the 10 s that TLS has by default', () => {
    const props = { tls: Tls.fromSecret('redis-tls'), failover: { downAfter: '10s' } };
    expect(createRelease(props).failover.isQuick).toBe(false);
  });
});

describe('with TLS', () => {
  const tls = Tls.fromSecret('redis-tls');

  it.each<[FailoverProps, number, number, number]>([
    [{}, 10_000, 10_000, 3],
    [{ downAfter: '4s' }, 4000, 5000, 3],
    [{ downAfter: '20s' }, 20_000, 20_000, 3],
    [{ minReplicasMaxLag: '5s' }, 10_000, 10_000, 5],
    [{ minReplicasMaxLag: '15s' }, 16_000, 16_000, 15],
    [{ timeout: '6s' }, 6000, 6000, 3],
  ])('%j gives down-after %d, a timeout of %d and a lag of %d', (failover, ...expected) => {
    const { downAfterMilliseconds, timeoutMilliseconds, minReplicasMaxLagSeconds } = createRelease({
      tls,
      failover,
    }).failover;
    expect([downAfterMilliseconds, timeoutMilliseconds, minReplicasMaxLagSeconds]).toEqual(
      expected,
    );
  });

  it('the same timings are valid as without it, which import relies on', () => {
    const isValid = (props: RedisProps) => !catchRefusal(() => createRelease(props));
    const durations = [undefined, '1s', '3s', '4s', '6s', '10s', '11s', '12s'];
    for (const downAfter of durations)
      for (const timeout of durations)
        for (const minReplicasMaxLag of durations) {
          const failover = { downAfter, timeout, minReplicasMaxLag };
          expect([failover, isValid({ failover, tls })]).toEqual([failover, isValid({ failover })]);
        }
  });

  it('Tls.none() and one server keep the timings', () => {
    expect(createRelease({ tls: Tls.none() }).failover).toEqual(createRelease({}).failover);
    expect(createRelease({ members: 1, tls }).failover).toEqual(
      createRelease({ members: 1 }).failover,
    );
  });

  it("Sentinel's memory limit rises, unless the user sets it, and its request does not", () => {
    const resourcesOf = (props: RedisProps) => render(props).container('sentinel').resources;
    expect(resourcesOf({ tls })).toEqual({ ...resourcesOf({}), limits: { memory: '1Gi' } });
    const resources = { sentinel: { memoryLimit: '128Mi' } };
    expect(resourcesOf({ tls, resources })).toEqual(resourcesOf({ resources }));
  });

  it.each(['redis', 'sentinel'])(
    'a CPU limit below one core for %s gets a warning',
    (container) => {
      const warnings = (cpuLimit: string, props: RedisProps) =>
        render({ ...props, resources: { [container]: { cpuLimit } } }).redis.warnings;
      expect(warnings('999m', { tls })).toEqual([
        expect.stringContaining(`resources.${container}.cpuLimit`),
      ]);
      expect(warnings('1', { tls })).toEqual([]);
      expect(warnings('999m', {})).toEqual([]);
    },
  );

  it('one server gets no such warning', () => {
    const resources = { redis: { cpuLimit: '200m' } };
    expect(render({ members: 1, tls, resources }).redis.warnings).toEqual([]);
  });
});

describe('allowMinorityWrites', () => {
  it('gets the same defaults', () => {
    expect(createRelease({ members: 5, failover: { allowMinorityWrites: true } })).toEqual(
      createRelease({ members: 5 }),
    );
  });

  it.each([0, 1, 4])('may ask for %d replicas of five members', (minReplicasToWrite) => {
    expect(
      createRelease({ members: 5, failover: { allowMinorityWrites: true, minReplicasToWrite } })
        .failover.minReplicasToWrite,
    ).toBe(minReplicasToWrite);
  });
});

describe('images', () => {
  it('of every container come from the mirror, also of waitForMaster in other pods', () => {
    const rendered = render({ imageRegistry: 'mirror.example.com/hub' });
    const containers = [...rendered.pod.containers, rendered.redis.connection.waitForMaster()];
    expect(containers.map(({ image }) => image?.replace(/:.*/, ''))).toEqual([
      'mirror.example.com/hub/library/redis',
      'mirror.example.com/hub/library/redis',
      'mirror.example.com/hub/oliver006/redis_exporter',
      'mirror.example.com/hub/library/redis',
    ]);
  });

  it('of another registry, and of the user, stay unchanged', () => {
    const engine = Engine.fromImage({
      image: 'registry.example.com/redis:8.0',
      family: EngineFamily.REDIS,
      version: IMAGES.redis.tag,
    });
    const sidecars = [{ name: 'helper', image: 'busybox:1.36' }];
    const rendered = render({ imageRegistry: 'mirror.example.com', engine, pod: { sidecars } });
    expect(rendered.container('redis').image).toBe('registry.example.com/redis:8.0');
    expect(rendered.container('helper').image).toBe('busybox:1.36');
  });
});
