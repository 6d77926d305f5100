import * as library from '../../../lib';
import { findRefusal } from '../../../lib/core/refusal';
import { CLASSES, elementType, type Fields, STRUCTS, type Type } from '../../../tables/props';
import { createChart, isMap, type Values } from '../../support';
import { findSamples } from '../../support/samples';

// No setting is ignored: in each of several very different releases, two values of a prop give two
// different outputs, or one of them is refused. The props come from the generated table of types.
// A factory call is written as data here: { 'Auth.acl': { props: { ... } } }.

const store = {
  'BackupStore.s3': { props: { bucket: 'backups', endpoint: 'https://s3.example.com' } },
};
const from = { 'ExternalRedis.server': { props: { host: 'old' } } };
const balanced = { type: 'LoadBalancer' };
const RELEASES: Record<string, Values> = {
  default: {},
  smallest: {
    members: 1,
    auth: { 'Auth.none': {} },
    storage: { 'RedisStorage.emptyDir': {} },
    metrics: { enabled: false },
    networkPolicy: { enabled: false },
  },
  largest: {
    members: 5,
    auth: { 'Auth.acl': {} },
    tls: { 'Tls.fromSecret': { secret: 'tls' } },
    failover: { allowMinorityWrites: true },
    pod: { serviceAccountName: 'redis' },
    proxy: {},
    metrics: { serviceMonitor: {}, alerts: {} },
    services: { client: balanced, master: balanced, replicas: balanced },
    copy: {
      from: { 'ExternalRedis.server': { props: { host: 'old', tls: true } } },
      caSecret: { secret: 'old', key: 'ca.crt' },
    },
    backup: { schedule: '@daily', to: store },
    restore: { from: store },
  },
  migrating: { masterName: 'mymaster', migration: { from } },
};

const CLUSTERS: Record<string, Values> = {
  smallest: { development: true, membersPerShard: 1, auth: { 'Auth.none': {} } },
  largest: {
    engine: { 'Engine.redis': { version: '8.8.3' } },
    auth: RELEASES.largest.auth,
    tls: RELEASES.largest.tls,
    pod: RELEASES.largest.pod,
    metrics: RELEASES.largest.metrics,
    backup: RELEASES.largest.backup,
  },
};

/** Props that only lift a refusal. */
const CONSENTS = /\.(allowMinorityWrites|acceptRemoteCodeExecution)$/;

/** Props that their type shares with others, and that are refused in every release. */
const REFUSED = /^migration.*username$/;

interface Leaf {
  readonly path: string;
  /** The value of its type with each sample at this leaf, and with all required fields. */
  readonly values: unknown[];
}

function leaves(type: Type, owner: string, field: string): Leaf[] {
  const samples = findSamples(owner, field, type);
  if (samples) return [{ path: '', values: samples }];
  if (type.collection === 'list')
    return leaves(elementType(type), '', '').map((leaf) => wrapped(leaf, '', (value) => [value]));
  if (STRUCTS[type.name]) return fieldLeaves(type.name, STRUCTS[type.name]);
  return Object.entries(CLASSES[type.name]).flatMap(([factory, parameters]) =>
    fieldLeaves(`${type.name}.${factory}`, parameters).map((leaf) =>
      wrapped(leaf, `.${factory}`, (value) => ({ [`${type.name}.${factory}`]: value })),
    ),
  );
}

const REQUIRED = Symbol('only if the release has no value');

function fieldLeaves(owner: string, fields: Fields): Leaf[] {
  const all = Object.entries(fields).map(([name, type]) => ({
    name,
    type,
    found: leaves(type, owner, name),
  }));
  const required = Object.fromEntries(
    all.filter(({ type }) => type.isRequired).map(({ name, found }) => [name, found[0].values[0]]),
  );
  return all.flatMap(({ name, found }) =>
    found.map((leaf) =>
      wrapped(leaf, `.${name}`, (value) => ({ [REQUIRED]: required, [name]: value })),
    ),
  );
}

function wrapped({ path, values }: Leaf, step: string, wrap: (value: unknown) => unknown): Leaf {
  return { path: `${step}${path}`, values: values.map(wrap) };
}

const findFactory = (value: Values) =>
  Object.keys(value).find((key) => /^[A-Z]\w+\.\w+$/.test(key));

function merged(base: unknown, added: unknown): unknown {
  if (Array.isArray(added)) return added.map((element) => merged(undefined, element));
  if (!isMap(added)) return added;
  const kept = isMap(base) && findFactory(base) === findFactory(added) ? base : {};
  const result = { ...(merged({}, Reflect.get(added, REQUIRED)) as Values), ...kept };
  for (const key of Object.keys(added)) result[key] = merged(kept[key], added[key]);
  return result;
}

function made(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(made);
  if (!isMap(value)) return value;
  const call = findFactory(value);
  if (call === undefined)
    return Object.fromEntries(Object.entries(value).map(([key, field]) => [key, made(field)]));
  const [type, factory] = call.split('.');
  const parameters = Object.keys(CLASSES[type][factory]).map((name) =>
    made((value[call] as Values)[name]),
  );
  return Reflect.get(library, type)[factory](...parameters);
}

const CONSTRUCTS = [
  { construct: 'Redis', releases: RELEASES, refused: REFUSED },
  { construct: 'RedisCluster', releases: CLUSTERS, refused: /^storage.emptyDir/ },
] as const;

describe.each(CONSTRUCTS)('$construct', ({ construct, releases, refused }) => {
  /** A release's output; undefined if it is refused, which must leave its chart empty. */
  function output(props: unknown) {
    const chart = createChart('shop');
    let warnings: string[];
    try {
      const Release = construct === 'Redis' ? library.Redis : library.RedisCluster;
      warnings = new Release(chart, 'redis', made(props) as Values).warnings;
    } catch (error) {
      if (findRefusal(error) === undefined) throw error;
      expect(chart.node.children).toEqual([]);
      return undefined;
    }
    // What the objects were given: rendering thousands of releases would take twice as long.
    const objects = chart.node.findAll().map((child) => Reflect.get(child, 'props'));
    return {
      manifests: JSON.stringify([
        objects,
        objects.map((object) => object?.spec?.ingress?.produce()),
      ]),
      warnings,
    };
  }

  test('undefined is the default of every prop', () => {
    const nothing = Object.keys(STRUCTS[`${construct}Props`]).map((prop) => [prop, undefined]);
    expect(output(Object.fromEntries(nothing))).toEqual(output({}));
  });

  test.each(Object.keys(releases))('the %s release is valid', (name) => {
    expect(output(releases[name])).toBeDefined();
  });

  const cases = leaves({ name: `${construct}Props` }, '', '').map(({ path, values }) => ({
    path: path.slice(1),
    values,
  }));

  test.each(cases)('$path changes the output or is refused', ({ path, values }) => {
    const verdicts = Object.entries(releases).map(([name, release]) => {
      const outputs = values.flatMap((value) => output(merged(release, value)) ?? []);
      const isDeferred = outputs
        .flatMap(({ warnings }) => warnings)
        .some((text) => text.includes('omitted until'));
      const isIgnored =
        new Set(outputs.map(({ manifests }) => manifests)).size < outputs.length &&
        !isDeferred &&
        !CONSENTS.test(path);
      return { name, isIgnored, isAccepted: outputs.length > 0 && !isDeferred };
    });
    expect({
      ignoredIn: verdicts.filter(({ isIgnored }) => isIgnored).map(({ name }) => name),
      // A sample that is refused everywhere would prove nothing.
      isAccepted: verdicts.some(({ isAccepted }) => isAccepted),
    }).toEqual({ ignoredIn: [], isAccepted: !refused.test(path) });
  });
});
