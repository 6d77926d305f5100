import { isDeepStrictEqual } from 'node:util';
import { CHART_KEYS, CHOICES, TYPES } from '../../../tables/chart';
import { elementType, type Type } from '../../../tables/props';
import { expectSame, synth, template } from '../../support/chart/helm';
import type { Values } from '../../support/manifests';
import { findSamples } from '../../support/samples';
import { sampleForTier } from '../../support/tier';

// Every key that the chart accepts has an effect. For each key, this finds a release that synth
// renders differently without it. A chart that dropped the key could not equal synth there.

const balanced = { type: 'LoadBalancer' };

/** Releases with what some keys need beside them. */
const RELEASES: Values[] = [
  {},
  {
    members: 5,
    tls: { fromSecret: { secret: 'tls' } },
    failover: { minReplicasToWrite: 1, allowMinorityWrites: true },
    pod: { serviceAccountName: 'redis' },
    proxy: {},
    metrics: { sentinel: true },
    services: { client: balanced, master: balanced, replicas: balanced },
  },
  { engine: { redis: { version: '7.0' } }, storage: { emptyDir: { sizeLimit: '900Mi' } } },
  { backup: { to: { s3: { secret: 'store', endpoint: 'https://storage.googleapis.com' } } } },
];

interface Key {
  readonly path: readonly string[];
  readonly samples: readonly unknown[];
}

/** The innermost keys of a type. A choice without settings is one, too. */
function listKeys(type: string): Key[] {
  const fields = Object.entries(TYPES[type]);
  if (fields.length === 0) return [{ path: [], samples: [{}] }];
  return fields.flatMap(([name, field]) =>
    field.name in TYPES && field.collection !== 'map'
      ? listKeys(field.name).map((key) => ({ ...key, path: [name, ...key.path] }))
      : { path: [name], samples: findSamples(type, name, field) ?? [] },
  );
}

/** A copy of `base` with a value at a path, and with the required fields along that path. */
function withValue(type: Type, base: unknown, path: readonly string[], value: unknown): unknown {
  if (path.length === 0) return value;
  if (type.collection === 'list') return [withValue(elementType(type), undefined, path, value)];
  const [name, ...rest] = path;
  const fields = base as Values | undefined;
  const siblings = CHOICES.includes(type.name) ? {} : { ...fillRequired(type.name), ...fields };
  return { ...siblings, [name]: withValue(TYPES[type.name][name], fields?.[name], rest, value) };
}

function fillRequired(type: string): Values {
  const entries = listKeys(type).flatMap(({ path: [name, ...rest], samples }) => {
    const field = TYPES[type][name];
    return field.isRequired ? [[name, withValue(field, undefined, rest, samples[0])]] : [];
  });
  // Of a field's keys, the first one makes its value.
  return Object.fromEntries(entries.reverse());
}

function findValuesThatNeed({ path, samples }: Key) {
  for (const release of RELEASES) {
    const set = (value: unknown) =>
      withValue({ name: 'RedisProps' }, release, path, value) as Values;
    const without = synth(set(undefined));
    for (const values of samples.map(set)) {
      const { objects } = synth(values);
      if (objects && !isDeepStrictEqual(objects, without.objects)) return values;
    }
  }
  throw new Error('synth refuses or ignores this key: see test/support/samples.ts, and RELEASES');
}

test('services.client.nodePort is refused if the Service has two ports', async () => {
  const client = { ...balanced, nodePort: 30379 };
  expect(await expectSame({ services: { client, clientRedisPort: true } })).toBe('refused');
});

const EXCLUDES = 'backup.velero.io/backup-volumes-excludes';

test.each<Values>([
  { networkPolicy: { podNetwork: [] } },
  { annotations: { [EXCLUDES]: 'data' } },
  {
    pod: {
      annotations: { [EXCLUDES]: 'a', b: 'c' },
      memberAnnotations: { [EXCLUDES]: 'd', b: '' },
    },
  },
  { labels: { a: 'b' }, pod: { labels: { a: 'c' }, memberLabels: { a: 'd' } } },
  { failover: { downAfter: '95s' }, pod: { probes: { liveness: { period: '7500ms' } } } },
  {
    metrics: {
      alerts: {
        overrides: {
          RedisMemoryNearLimit: { threshold: 57 },
          RedisPasswordsRefused: { threshold: 100000 },
        },
      },
    },
  },
  { metrics: { alerts: { overrides: { RedisDown: { enabled: false }, RedisNoMaster: {} } } } },
  { annotations: { [EXCLUDES]: 'a' }, pod: { annotations: { [EXCLUDES]: 'run,data' } } },
])('%j has the same effect as in synth', async (values) => {
  const backup = { schedule: '@daily', to: { volume: 'backups' } };
  expect(await expectSame({ ...values, backup, proxy: {} })).toBe('equal');
});

test('the chart suggests the alert that a wrong name resembles', async () => {
  const overrides = { RedisBackupFials: { severity: 'critical' } };
  const { refusal } = await template({ metrics: { alerts: { overrides } } });
  expect(refusal).toContain('RedisBackupFails?');
});

const keys = listKeys('RedisProps').map((key) => [key.path.join('.'), key] as const);
const sample = sampleForTier(keys, ([name]) => name);

test.concurrent.each(sample)('%s has the same effect as in synth', async (_, key) => {
  expect(await expectSame(findValuesThatNeed(key))).toBe('equal');
});

/** For each key that only the chart has, a value that changes the outcome. */
const OWN_SAMPLES: Values = {
  adopt: {},
  enabled: false,
  fullnameOverride: 'other',
  nameOverride: 'other',
  global: { imageRegistry: 'example.com' },
  kind: 'RedisCluster',
  namespace: 'other',
};

// `confirmRevision` needs an installed release, which upgrades.test.ts has.
const ownKeys = Object.keys(CHART_KEYS).filter((key) => key !== 'confirmRevision');

test.concurrent.each(ownKeys)('%s has an effect', async (key) => {
  const render = (values: Values) => template(values, { flags: ['--namespace=shop'] });
  expect(await render({ [key]: OWN_SAMPLES[key] })).not.toEqual(await render({}));
});
