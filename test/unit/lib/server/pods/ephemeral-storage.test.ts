// Kubernetes evicts a pod whose emptyDir outgrows the sum of its containers' ephemeral storage
// limits: "Pod ephemeral local storage usage exceeds the total limit of containers 50Mi".

import { k8s, type RedisProps, RedisStorage, StorageMedium } from '../../../../../lib';
import { refusal, render } from '../../../../support';

const REDIS_LIMIT = /^resources\.redis\.ephemeralStorageLimit: /;

type Kind = 'Request' | 'Limit';

const builtIn = (kind: Kind) => ({ [`ephemeralStorage${kind}`]: '50Mi' });

function agent(kind: Kind): k8s.Container {
  const amounts = { 'ephemeral-storage': k8s.Quantity.fromString('50Mi') };
  const resources = kind === 'Limit' ? { limits: amounts } : { requests: amounts };
  return { name: 'agent', image: 'agent:1', resources };
}

function withRedisLimit(props: RedisProps, ephemeralStorageLimit?: string): RedisProps {
  const redis = { ...props.resources?.redis, ephemeralStorageLimit };
  return { ...props, resources: { ...props.resources, redis } };
}

describe.each<[string, string, (kind: Kind) => RedisProps]>([
  ['Sentinel', 'sentinel', (kind) => ({ resources: { sentinel: builtIn(kind) } })],
  ['the exporter', 'exporter', (kind) => ({ resources: { exporter: builtIn(kind) } })],
  [
    "one server's exporter",
    'exporter',
    (kind) => ({ members: 1, resources: { exporter: builtIn(kind) } }),
  ],
  ['a sidecar', 'agent', (kind) => ({ pod: { sidecars: [agent(kind)] } })],
  ['an init container', 'agent', (kind) => ({ pod: { initContainers: [agent(kind)] } })],
])('the ephemeral storage of %s', (_, container, toProps) => {
  const onDisk = { ...toProps('Limit'), storage: RedisStorage.emptyDir() };

  test('needs a limit for Redis too, which must hold the data', () => {
    const message = refusal(() => render(onDisk));
    expect(message).toMatch(REDIS_LIMIT);
    expect(message).toContain(container);
    expect(refusal(() => render(withRedisLimit(onDisk, '50Mi')))).toMatch(REDIS_LIMIT);
    render(withRedisLimit(onDisk, '4Gi'));
  });

  test('may have a request, or a limit if the data is on a PVC or in memory', () => {
    const inMemory = RedisStorage.emptyDir({ medium: StorageMedium.MEMORY, sizeLimit: '1Gi' });
    render({ ...toProps('Request'), storage: RedisStorage.emptyDir() });
    render(toProps('Limit'));
    render({ ...toProps('Limit'), storage: inMemory });
  });
});

test.each<RedisProps>([
  {},
  { development: true },
  { maxmemory: '20Gi' },
  { storage: RedisStorage.emptyDir({ sizeLimit: '1500M' }) },
  { members: 1, redisConfig: { appendonly: false } },
])('the limit that the refusal suggests is accepted, and keeps maxmemory: %j', (given) => {
  const unlimited = { storage: RedisStorage.emptyDir(), ...given };
  const limited = { ...unlimited, resources: { exporter: builtIn('Limit') } };
  const [, suggested] = /set \S+ to (\w+)/.exec(refusal(() => render(limited))) ?? [];
  const fixed = render(withRedisLimit(limited, suggested));
  expect(fixed.files['redis.conf']).toBe(render(unlimited).files['redis.conf']);
});
