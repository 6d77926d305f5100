import * as library from '../../../lib';
import { createChart, refusal, type Values } from '../../support';
import { findProblems } from '../../support/cli/release-files';
import { FIRST_MISTAKES } from '../../support/first-mistakes';

const { k8s, Redis, RedisStorage } = library;

function construct(kind: string, props: string): unknown {
  const code = `return new ${kind}(chart, 'redis', ${props})`;
  return new Function('chart', ...Object.keys(library), code)(
    createChart(),
    ...Object.values(library),
  );
}

describe.each(FIRST_MISTAKES)('$props for $kind', ({ kind, props, hint, yamlHint = hint }) => {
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

test.each([
  { field: 'requests', hint: "cpuRequest: '250m'" },
  { field: 'memory', hint: "memoryLimit: '1Gi'" },
  { field: 'limits', hint: "memoryLimit: '1Gi'" },
])("$field in any container's resources gets a hint", ({ field, hint }) => {
  const props: Values = { proxy: { resources: { [field]: {} } } };
  expect(refusal(() => new Redis(createChart(), 'redis', props))).toContain(`write ${hint}`);
});

test('metadata, as cdk8s-plus has it, gets a hint without the list of props', () => {
  const message = refusal(() => construct('Redis', "{ metadata: { namespace: 'shop' } }"));
  expect(message).toContain('write name, namespace');
  expect(message).not.toContain('imageRegistry');
});

test('storageClass gets its name in Kubernetes', () => {
  const props = { size: '8Gi', storageClass: 'fast' };
  expect(refusal(() => RedisStorage.persistentVolumeClaim(props))).toMatch(
    /; write storageClassName$/,
  );
});

describe('a Quantity gets the string to write', () => {
  const size = k8s.Quantity.fromString('2Gi');
  const cpu = k8s.Quantity.fromNumber(2);
  const create = (props: Values) => () => new Redis(createChart(), 'redis', props);

  test.each([
    {
      prop: 'memoryLimit',
      text: '2Gi',
      build: create({ resources: { redis: { memoryLimit: size } } }),
    },
    { prop: 'cpuRequest', text: '2', build: create({ resources: { redis: { cpuRequest: cpu } } }) },
    { prop: 'maxmemory', text: '2Gi', build: create({ maxmemory: size }) },
    {
      prop: 'size',
      text: '2Gi',
      build: () => RedisStorage.persistentVolumeClaim({ size } as never),
    },
  ])('as $prop', ({ text, build }) => {
    expect(refusal(build)).toContain(`; write the string '${text}' instead of a Quantity`);
  });
});
