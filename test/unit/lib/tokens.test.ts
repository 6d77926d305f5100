import * as library from '../../../lib';
import {
  CLASSES,
  ENUMS,
  EXAMPLES,
  elementType,
  type Fields,
  STRUCTS,
  type Type,
} from '../../../tables/props';
import { isMap, ofKind, refusal, render, type Values } from '../../support';

// What the AWS CDK passes for `bucket.bucketName`. It replaces the text at deployment.
// biome-ignore lint/suspicious/noTemplateCurlyInString: the format of a token
const TOKEN = '${Token[TOKEN.25]}';

const evaluate = (code: string) =>
  new Function(...Object.keys(library), `return ${code}`)(...Object.values(library));

const VALID: Values = {
  image: 'registry.example.com/redis:8.2.11',
  version: '8.2.11',
  cidr: '192.0.2.0/24',
  schedule: '@daily',
  namespaceLabels: { team: 'shop' },
  rules: ['+get'],
  family: library.EngineFamily.REDIS,
};

/** The required fields of a struct or parameters of a factory, with valid values. */
function required(owner: string, fields: Fields): Values {
  const valid = (name: string, type: string) => {
    if (owner === 'valkey') return '9.1.5';
    const example = EXAMPLES[`${owner}.${name}`] ?? EXAMPLES[type];
    if (example) return evaluate(example);
    return VALID[name] ?? (STRUCTS[type] ? required(type, STRUCTS[type]) : 'valid');
  };
  return Object.fromEntries(
    Object.entries(fields)
      .filter(([, type]) => type.isRequired)
      .map(([name, type]) => [name, valid(name, type.name)]),
  );
}

/** Synth parses the values of other types, such as sizes and enums. */
const COPIED = /^(string|scalar|Secret|Claim|Cron)$/;

const MAP_KEYS: Record<string, string> = {
  redisConfig: 'loglevel',
  sentinelConfig: 'loglevel',
  'metrics.alerts.overrides': 'RedisDown',
};

type Case = [path: string, type: string, make: () => unknown];

/** For each string within a type, a value that has the token there. */
function cases(path: string, type: Type): Case[] {
  const wrap = (inner: Case[], around: (value: unknown) => unknown) =>
    inner.map(([at, leaf, make]): Case => [at, leaf, () => around(make())]);
  const inFields = (at: string, owner: string, fields: Fields) =>
    Object.entries(fields).flatMap(([name, field]) =>
      wrap(cases(name === 'props' ? at : `${at}.${name}`, field), (value) => ({
        ...required(at.endsWith('valkey()') ? 'valkey' : owner, fields),
        ...(name === 'provider' && { endpoint: 'https://s3.example.com' }),
        [name]: value,
      })),
    );
  const key = MAP_KEYS[path.slice(1)] ?? 'team';
  if (type.collection === 'list') return wrap(cases(path, elementType(type)), (value) => [value]);
  if (type.collection === 'map') return wrap(cases(path, elementType(type)), (v) => ({ [key]: v }));
  if (STRUCTS[type.name]) return inFields(path, type.name, STRUCTS[type.name]);
  if (CLASSES[type.name]) {
    return Object.entries(CLASSES[type.name]).flatMap(([factory, parameters]) =>
      wrap(inFields(`${path}.${factory}()`, type.name, parameters), (values) =>
        Reflect.get(library, type.name)[factory](
          ...Object.keys(parameters).map((name) => (values as Values)[name]),
        ),
      ),
    );
  }
  const isText =
    COPIED.test(type.name) || ['Size', 'Duration', 'Cpu'].includes(type.name) || type.name in ENUMS;
  return isText ? [[path.slice(1), type.name, () => TOKEN]] : [];
}

/** What some props need in order to have an effect. */
const CONTEXT: [RegExp, object | ((name: string) => object)][] = [
  [/^services\./, { proxy: {} }],
  [
    /^services\.(\w+)\.(loadBalancer|external)/,
    (name: string) => ({ services: { [name]: { type: 'LoadBalancer' } } }),
  ],
  [/\.s3\(\)/, { pod: { serviceAccountName: 'redis' } }],
  [/^metrics\.readableKeys/, { auth: library.Auth.acl() }],
  [/^migration\.from\.sentinel/, { masterName: 'mymaster' }],
  [/^copy\.caSecret/, { copy: { from: library.ExternalRedis.server({ host: 'old', tls: true }) } }],
];

const merge = (one: unknown, other: unknown): unknown =>
  isMap(one) && isMap(other)
    ? Object.fromEntries(
        Object.keys({ ...one, ...other }).map((key) => [key, merge(one[key], other[key])]),
      )
    : (other ?? one);

const inContext = (path: string, props: unknown) =>
  CONTEXT.reduce((merged, [pattern, context]) => {
    const match = pattern.exec(path);
    if (!match) return merged;
    return merge(merged, typeof context === 'function' ? context(match[1]) : context);
  }, props) as Values;

/** The props that synth has to read: to derive names or settings, or to hash a ConfigMap. */
const NEEDED = new RegExp(
  [
    '^(name|masterName|redisConfig|sentinelConfig|metrics.image|metrics.readableKeys)$',
    '^services.master.name$',
    'overrides.severity$',
    '^engine.*version$',
    'users.(name|keys|readableKeys|channels|access.*)$',
    '^migration.*(username|masterName)$',
  ].join('|'),
);

const all = cases('', { name: 'RedisProps' });

test.each(all)('a token in %s', (path, type, make) => {
  const synth = () => render(inContext(path, make()), 'redis', 'shop').objects;
  if (NEEDED.test(path) || !COPIED.test(type)) {
    expect(refusal(synth)).toMatch(/AWS CDK token/);
    return;
  }
  const objects = synth();
  expect(JSON.stringify(objects)).toContain(TOKEN);
  const immutableData = ofKind(objects, 'ConfigMap').map(
    ({ immutable, data }) => immutable && data,
  );
  const names = objects.map(({ metadata }) => metadata.name);
  expect(JSON.stringify([names, immutableData])).not.toContain('Token[');
});

test('a token as the namespace gets into the addresses, and into no ConfigMap', () => {
  const { redis, objects } = render({ proxy: {} }, 'redis', TOKEN);
  expect(redis.connection.sentinelHost).toBe(`redis.${TOKEN}.svc`);
  expect(JSON.stringify(ofKind(objects, 'ConfigMap').map(({ data }) => data))).not.toContain(
    'Token[',
  );
});

test('a mirror applies to an image of Docker Hub whose digest is a token', () => {
  const engine = library.Engine.redis('8.2.11', TOKEN);
  expect(render({ engine, imageRegistry: TOKEN }).container('redis').image).toBe(
    `${TOKEN}/library/redis:8.2.11@${TOKEN}`,
  );
});

test.each<[string, Values]>([
  ['a number', { members: -1.888154589708815e289 }],
  ['the key of a map', { labels: { [`${TOKEN}/team`]: 'shop' } }],
])('a token as %s is refused', (_, props) => {
  expect(refusal(() => render(props))).toMatch(/AWS CDK token/);
});
