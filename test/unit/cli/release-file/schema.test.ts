import { parse } from 'yaml';
import schema from '../../../../release.schema.json';
import { inSchema, valuesAt } from '../../../support/cli/release-file-schema';
import { findProblems, PLACES } from '../../../support/cli/release-files';

test('most places take one of the values, or the agreement would prove little', () => {
  const typed = PLACES.filter(({ type }) => type.name !== 'string' && valuesAt(type).length > 0);
  const never = typed.filter((place) =>
    valuesAt(place.type).every((value) => findProblems(place.with(value)).length > 0),
  );
  expect(never.length).toBeLessThan(typed.length / 5);
});

test.each<object>([
  { members: 4 },
  { members: 11 },
  { maxmemoryPolicy: 'allkeys_lru' },
  { storage: { persistentVolumeClaim: { size: '8GB' } } },
  { proxy: { replicas: 10 } },
  { name: 'My Redis' },
  { auth: { none: {}, fromSecret: {} } },
  { pod: { sidecars: [{ name: 'a', ports: [{ hostIp: '10.0.0.1', containerPort: 80 }] }] } },
])('both refuse %j', (file) => {
  expect(inSchema(file)).toBe(false);
  expect(findProblems(file)).toHaveLength(1);
});

/** Files in which each `<a|b>` stands for both alternatives. */
const COMBINATIONS = [
  'labels: { app.kubernetes.io/<name|version|part-of>: a }',
  'networkPolicy: { allowFrom: [{ <pods|podsAnywhere>: <null|{}|{ ' +
    'app.kubernetes.io/name: a }> }] }',
  '<|kind: Redis,|kind: RedisCluster,> <shards: 4|members: 5|proxy: {}>',
];

function expanded(text: string): string[] {
  const [choice, alternatives] = /<(.*?)>/.exec(text) ?? [];
  if (choice === undefined) return [text];
  return alternatives.split('|').flatMap((each) => expanded(text.replace(choice, each)));
}

test.each(COMBINATIONS)('the schema underlines exactly what synth refuses in %s', (text) => {
  const files = expanded(`{ ${text} }`);
  const refused = files.filter((file) => findProblems(file).length > 0);
  expect(files.filter((file) => !inSchema(parse(file)))).toEqual(refused);
  expect(refused.length).toBeGreaterThan(0);
  expect(refused.length).toBeLessThan(files.length);
});

test('the schema has what a prop is, and its default', () => {
  const { members, maxmemoryPolicy } = schema.else.properties;
  expect(members.description).toMatch(/^The number of members\..*\n\nDefault: `3`/s);
  expect(members.default).toBe(3);
  expect(maxmemoryPolicy.default).toBe('noeviction');
});
