// What someone who knows Kubernetes or another chart types before reading the reference.

import * as library from '../../../lib';
import { createChart, type Json, refusal } from '../../support';
import { findProblems } from '../../support/cli/release-files';
import { complaints } from '../manifests/compiler';

const { k8s, Redis, RedisStorage } = library;

/** `props` is valid in TypeScript and in YAML. The hints are valid in their own notation. */
const MISTAKES = [
  { kind: 'Redis', props: '{ replicas: 3 }', hint: 'members: 3' },
  { kind: 'RedisCluster', props: '{ replicas: 3 }', hint: 'membersPerShard: 2' },
  {
    kind: 'Redis',
    props: "{ password: 'hunter2' }",
    hint: "auth: Auth.fromSecret('redis')",
    yamlHint: "auth: { fromSecret: 'redis' }",
  },
  {
    kind: 'RedisCluster',
    props: "{ persistence: { size: '8Gi' } }",
    hint: "storage: RedisStorage.persistentVolumeClaim({ size: '8Gi' })",
    yamlHint: "storage: { persistentVolumeClaim: { size: '8Gi' } }",
  },
  {
    kind: 'Redis',
    props: "{ resources: { requests: { cpu: '1' } } }",
    hint: "resources: { redis: { cpuRequest: '250m', memoryRequest: '512Mi' } }",
  },
  {
    kind: 'Redis',
    props: "{ resources: { limits: { memory: '2Gi' } } }",
    hint: "resources: { redis: { memoryLimit: '1Gi' } }",
  },
];

function construct(kind: string, props: string): unknown {
  const code = `return new ${kind}(chart, 'redis', ${props})`;
  return new Function('chart', ...Object.keys(library), code)(
    createChart(),
    ...Object.values(library),
  );
}

describe.each(MISTAKES)('$props for $kind', ({ kind, props, hint, yamlHint = hint }) => {
  test('gets a hint that works, without the list of props or the value', () => {
    const message = refusal(() => construct(kind, props));
    expect(message).toContain(`write ${hint}`);
    expect(message).not.toMatch(/imageRegistry|exporter|hunter2/);
    expect(() => construct(kind, `{ ${hint} }`)).not.toThrow();
  });

  test('gets the same hint in a release file', () => {
    const file = `{ kind: ${kind}, ${props.slice(1)}`;
    expect(findProblems(file)).toEqual([expect.stringContaining(`write ${yamlHint}`)]);
    expect(findProblems(`{ kind: ${kind}, ${yamlHint} }`)).toEqual([]);
  });
});

test('the compiler, which speaks first, gives the same hints', () => {
  const lines = MISTAKES.map(({ kind, props }) => `new ${kind}(chart, 'redis', ${props});`);
  const source = [
    `import { Redis, RedisCluster } from ${JSON.stringify(require.resolve('../../../lib').replace(/\.ts$/, ''))};`,
    "declare const chart: import('cdk8s').Chart;",
    ...lines,
  ].join('\n');
  expect(complaints(new Map([['main.ts', source]]))).toEqual(
    MISTAKES.map(({ hint }) => expect.stringContaining(`write ${hint}`)),
  );
}, 120_000);

test.each([
  { field: 'requests', hint: "cpuRequest: '250m'" },
  { field: 'memory', hint: "memoryLimit: '1Gi'" },
  { field: 'limits', hint: "memoryLimit: '1Gi'" },
])("$field in any container's resources gets a hint", ({ field, hint }) => {
  const props: Json = { proxy: { resources: { [field]: {} } } };
  expect(refusal(() => new Redis(createChart(), 'redis', props))).toContain(`write ${hint}`);
});

test('metadata, as cdk8s-plus has it, gets a hint without the list of props', () => {
  const message = refusal(() => construct('Redis', "{ metadata: { namespace: 'shop' } }"));
  expect(message).toContain('write name, namespace');
  expect(message).not.toContain('imageRegistry');
});

test('storageClass gets its name in Kubernetes', () => {
  const props: Json = { size: '8Gi', storageClass: 'fast' };
  expect(refusal(() => RedisStorage.persistentVolumeClaim(props))).toMatch(
    /; write storageClassName$/,
  );
});

describe('a Quantity gets the string to write', () => {
  const size: Json = k8s.Quantity.fromString('2Gi');
  const cpu: Json = k8s.Quantity.fromNumber(2);
  const create = (props: Json) => () => new Redis(createChart(), 'redis', props);

  test.each([
    {
      prop: 'memoryLimit',
      text: '2Gi',
      build: create({ resources: { redis: { memoryLimit: size } } }),
    },
    { prop: 'cpuRequest', text: '2', build: create({ resources: { redis: { cpuRequest: cpu } } }) },
    { prop: 'maxmemory', text: '2Gi', build: create({ maxmemory: size }) },
    { prop: 'size', text: '2Gi', build: () => RedisStorage.persistentVolumeClaim({ size }) },
  ])('as $prop', ({ text, build }) => {
    expect(refusal(build)).toContain(`; write the string '${text}' instead of a Quantity`);
  });
});
