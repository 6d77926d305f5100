import Ajv from 'ajv';
import { parse } from 'yaml';
import { ENUMS } from '../../../../data/props';
import schema from '../../../../release.schema.json';
import { CLUSTER_PLACES, findProblems, PLACES } from '../../../support/cli/release-files';

const inSchema = new Ajv({ allowUnionTypes: true, keywords: ['errorMessage'] }).compile(schema);

const SHAPES = [null, true, 7, 'shop', 'Not Valid!', [], ['shop'], {}, { name: 'shop' }];
/** Values around the limits of each type. */
const VALUES: { readonly [type: string]: readonly unknown[] } = {
  number: [-1, 0, 1, 1.5, 2, 3, 4, 9, 10, 1024, 65535, 65536, 2 ** 31],
  Size: ['8Gi', '256Mi', '1.5G', '8589934592', '8GB', '8 Gi', '8gi', '512', '0Gi', '500m', 8],
  Duration: ['90s', '2m', '48h', '90000ms', '1.5s', '1d', '30', '0s', '1m30s', 30],
  Secret: ['shop.redis', 'Shop', '-shop', ''],
  string: ['', 'a.b', 'A_b'],
  Cpu: ['250m', '2', '1.5', '0', '2 cores', 1],
};

function valuesAt(type: string): readonly unknown[] {
  const members = Object.entries(ENUMS[type] ?? {}).flat();
  return VALUES[type] ?? [...members, ...members.map((each) => `${each.toLowerCase()}_`)];
}

/** Reasons that depend on one value alone, so that a schema can know them. */
const KNOWABLE = new RegExp(
  'unknown field|not one of the choices|: must be (a|an|true) |required field|takes no value|' +
    'not a valid (size|duration|CPU quantity|Secret name)|without a suffix|at least one byte',
);

test.each([...PLACES, ...CLUSTER_PLACES])('the schema and synth agree on $path @gate', (place) => {
  const disagreements: string[] = [];
  for (const value of [...SHAPES, ...valuesAt(place.type)]) {
    const file = place.with(value);
    const [problem] = findProblems(file);
    const isUnderlined = !inSchema(file);
    const given = JSON.stringify(value);
    if (isUnderlined && problem === undefined) disagreements.push(`${given} works`);
    if (!isUnderlined && KNOWABLE.test(problem ?? '')) disagreements.push(`${given}: ${problem}`);
    // A range can depend on other props, but no prop takes these.
    if (place.type === 'number' && !isUnderlined && [-1, 1.5, 2 ** 31].includes(value as number))
      disagreements.push(`${given} is not underlined`);
  }
  expect(disagreements).toEqual([]);
});

test('most places take one of the values, or the agreement would prove little', () => {
  const typed = PLACES.filter(({ type }) => type !== 'string' && (type in VALUES || type in ENUMS));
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
  expect([inSchema(file), findProblems(file).length]).toEqual([false, 1]);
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
  expect([0, files.length]).not.toContain(refused.length);
});

test('the schema has what a prop is, and its default', () => {
  const { members, maxmemoryPolicy } = schema.else.properties;
  expect(members.description).toMatch(/^The number of members\..*\n\nDefault: `3`/s);
  expect([members.default, maxmemoryPolicy.default]).toEqual([3, 'noeviction']);
});
