import { CLASSES, ENUMS, EXAMPLES, STRUCTS } from '../imports/props';
import * as library from '../lib';
import { type Json, refusal, render } from './support';

// What the AWS CDK passes for `bucket.bucketName`. It replaces the text at deployment.
// biome-ignore lint/suspicious/noTemplateCurlyInString: the format of a token
const TOKEN = '${Token[TOKEN.25]}';

const classes: Json = library;
const evaluate = (code: string) =>
  new Function(...Object.keys(library), `return ${code}`)(...Object.values(library));

const VALID: Json = {
  image: 'registry.example.com/redis:8.2.11',
  version: '8.2.11',
  cidr: '192.0.2.0/24',
  schedule: '@daily',
  namespaceLabels: { team: 'shop' },
  rules: ['+get'],
  family: library.EngineFamily.REDIS,
};

/** The required fields of a struct or parameters of a factory, with valid values. */
function required(owner: string, fields: Record<string, string>): Json {
  const valid = (name: string, type: string) => {
    const example = EXAMPLES[`${owner}.${name}`] ?? EXAMPLES[type];
    if (example) return evaluate(example);
    return VALID[name] ?? (STRUCTS[type] ? required(type, STRUCTS[type]) : 'valid');
  };
  return Object.fromEntries(
    Object.entries(fields)
      .filter(([, type]) => type.endsWith('!'))
      .map(([name, type]) => [name, valid(name, type.slice(0, -1))]),
  );
}

type Case = [path: string, make: () => Json];

/** For each string within a type, a value that has the token there. */
function cases(path: string, written: string): Case[] {
  const type = written.replace('!', '');
  const wrap = (inner: Case[], around: (value: Json) => Json) =>
    inner.map(([at, make]): Case => [at, () => around(make())]);
  const inFields = (at: string, owner: string, fields: Record<string, string>) =>
    Object.entries(fields).flatMap(([name, field]) =>
      wrap(cases(name === 'props' ? at : `${at}.${name}`, field), (value) => ({
        ...required(owner, fields),
        [name]: value,
      })),
    );
  const key = { redisConfig: 'loglevel', sentinelConfig: 'loglevel' }[path.slice(1)] ?? 'team';
  if (type.endsWith('[]')) return wrap(cases(path, type.slice(0, -2)), (value) => [value]);
  if (type.endsWith('{}')) return wrap(cases(path, type.slice(0, -2)), (v) => ({ [key]: v }));
  if (STRUCTS[type]) return inFields(path, type, STRUCTS[type]);
  if (CLASSES[type]) {
    return Object.entries(CLASSES[type]).flatMap(([factory, parameters]) =>
      wrap(inFields(`${path}.${factory}()`, type, parameters), (values) =>
        classes[type][factory](...Object.keys(parameters).map((name) => values[name])),
      ),
    );
  }
  const isText = /^(string|Size|Duration|Secret|Claim|Cron|Cpu)\b/.test(type) || type in ENUMS;
  return isText ? [[path.slice(1), () => TOKEN]] : [];
}

/** What some props need in order to have an effect. */
const CONTEXT: [RegExp, Json][] = [
  [/^services\./, { proxy: {} }],
  [/^services\.(\w+)\.(loadBalancer|external)/, (name: string) => ({ services: { [name]: { type: 'LoadBalancer' } } })],
  [/^metrics\.readableKeys/, { auth: library.Auth.acl() }],
  [/^copy\.caSecret/, { copy: { from: library.ExternalRedis.server({ host: 'old', tls: true }) } }],
];

const isPlain = (value: Json) => value?.constructor === Object;
const merge = (one: Json, other: Json): Json =>
  isPlain(one) && isPlain(other)
    ? Object.fromEntries(
        Object.keys({ ...one, ...other }).map((key) => [key, merge(one[key], other[key])]),
      )
    : (other ?? one);

const inContext = (path: string, props: Json) =>
  CONTEXT.reduce((merged, [pattern, context]) => {
    const match = pattern.exec(path);
    if (!match) return merged;
    return merge(merged, typeof context === 'function' ? context(match[1]) : context);
  }, props);

/** The props that synth has to read: to derive names or settings, or to hash a ConfigMap. */
const NEEDED = /^$/;

beforeAll(() => void jest.spyOn(console, 'warn').mockImplementation());

test.each(cases('', 'RedisProps'))('a token in %s', (path, make) => {
  const synth = () => render(inContext(path, make()), 'redis', 'shop').objects;
  if (process.env.SHOW) { let r; try { const o=synth(); const has=(x:Json)=>JSON.stringify(x).includes(TOKEN); r = !has(o)?'LOST':has(o.filter((x:Json)=>x.immutable).map((x:Json)=>x.data))?'HASHED':'ok' } catch(e:Json){r=/AWS CDK/.test(e.message)?'refused':e.message.slice(0,150)}; process.stdout.write(`@${r} ${path}\n`); return }
  if (NEEDED.test(path)) {
    expect(refusal(synth)).toMatch(/AWS CDK token/);
    return;
  }
  const objects = synth();
  expect(JSON.stringify(objects)).toContain(TOKEN);
  for (const { metadata, immutable, data } of objects)
    expect(JSON.stringify([metadata.name, immutable && data])).not.toContain('Token[');
});
