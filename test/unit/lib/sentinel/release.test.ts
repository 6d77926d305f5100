import { Duration } from 'cdk8s';
import { Engine, EngineFamily, type FailoverProps } from '../../../../lib';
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

  it.each([
    [4999, 3],
    [5000, 4],
    [10_000, 9],
  ])('for down-after %d: a lag of %d, always below it', (downAfterMilliseconds, lag) => {
    expect(
      createRelease({ failover: { downAfter: `${downAfterMilliseconds}ms` } }).failover
        .minReplicasMaxLagSeconds,
    ).toBe(lag);
    expect(lag * 1000).toBeLessThan(downAfterMilliseconds);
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
