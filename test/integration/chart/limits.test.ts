import Ajv from 'ajv';
import chartTypes from '../../../chart/files/types.json';
import valuesSchema from '../../../chart/values.schema.json';
import { inYaml } from '../../../cli/release-file/notation';
import { meetsLimit, UNITS } from '../../../lib/core/checks/limits';
import { resolveLimits } from '../../../lib/core/checks/resolve-limits';
import releaseSchema from '../../../release.schema.json';
import { CHART_KEYS } from '../../../tables/chart';
import type { Limit } from '../../../tables/limit';
import { CLASSES, elementType, K8S_FIELDS, LIMITS, type Type } from '../../../tables/props';
import { CHART, HELMS, helm, template, withChart } from '../../support/chart/helm';
import { CLUSTER_PLACES, findProblems, PLACES } from '../../support/cli/release-files';
import { listAround } from '../../support/samples';
import { sampleForTier } from '../../support/tier';

// Synth, the schemas and the chart refuse a value that breaks a declared limit, with its hint.

/** If none of these breaks a new pattern, add one that does. */
const TEXTS = [
  ...['haproxy:3.1', 'exporter:v1.82.0'],
  ...['Not Valid!', 'shop', '', 'a\n', 'é', 'a=b', '~a', 'a\\b', 'a@b', '..', '__a', 'REDISCLI_A'],
  ...['0', '512', '0s', '1.5m', '7200000ms', '8.2-debian-12', '192.0.2.0/24', '::1', '*'],
];

/** The values on both sides of a limit. */
function listCandidates({ minimum, maximum, maxLength, whole, noneOf = [] }: Limit): unknown[] {
  const around = (bound: number | string) => listAround(bound, [-1, -0.5, 0, 1]);
  const bounds = [minimum, maximum, whole ? 2 : undefined].filter((each) => each !== undefined);
  if (bounds.length > 0)
    return [...bounds.flatMap(around), ...(/\d[sh]$/.test(`${minimum}`) ? ['1s', '1ms'] : [])];
  const long = maxLength ? ['a'.repeat(maxLength), 'a'.repeat(maxLength + 1)] : [];
  return [...noneOf, ...long, ...TEXTS];
}

/** A value of a type, which has the given one where the limit looks. */
function embed(limit: Limit, type: Type, value: unknown): unknown {
  if (limit.nonEmpty && !limit.field) return type.collection === 'list' ? [] : {};
  if (type.collection === 'list') return [embed(limit, elementType(type), value)];
  if (type.collection === 'map') return limit.keys ? { [`${value}`]: 'shop' } : { team: value };
  if (!limit.field) return value;
  const [name, ...rest] = limit.field.split('.');
  const required = Object.entries(K8S_FIELDS[type.name])
    .filter(([, each]) => each.isRequired)
    .map(([key, each]) => [key, each.oneOf?.[0] ?? (key === 'ip' ? '192.0.2.7' : 'shop')]);
  const inner = embed({ ...limit, field: rest.join('.') }, K8S_FIELDS[type.name][name], value);
  return { ...Object.fromEntries(required), [name]: inner };
}

const cases = [...PLACES, ...CLUSTER_PLACES].flatMap(({ owner, ...place }) => {
  if (owner === undefined) return [];
  const name = place.path.replace(/.*\./, '');
  const [choice, factory] = owner.split('.');
  const struct = CLASSES[choice]?.[factory]?.props?.name;
  const key = [owner, struct].map((each) => `${each}.${name}`).find((each) => each in LIMITS) ?? '';
  const { all } = resolveLimits(place.type.name, LIMITS[key]);
  const units = UNITS[place.type.name];
  // The type of a Kubernetes field refuses a fraction before its limit does.
  return all
    .filter(({ field, whole }) => !(field && whole))
    .map((limit) => {
      const peers = all.filter(
        (each) => !each.nonEmpty && each.field === limit.field && each.keys === limit.keys,
      );
      const value = limit.nonEmpty
        ? []
        : listCandidates(limit).find(
            (candidate) => peers.find((each) => !meetsLimit(each, units, candidate)) === limit,
          );
      const inChart =
        name in (Object(chartTypes.structs)[owner] ?? {}) &&
        !(place.path in CHART_KEYS) && // such as `namespace`, which Helm sets and checks
        !/^(restore|copy|migration)\b/.test(place.path);
      return {
        ...place,
        key,
        name,
        limit,
        units,
        value,
        inChart,
        file: place.with(embed(limit, place.type, value)),
      };
    });
});

const ajv = new Ajv({ strict: false, allErrors: true, verbose: true });
const inRelease = ajv.compile(releaseSchema);
const inEditor = ajv
  .addKeyword({ keyword: 'deprecationMessage', validate: () => false })
  .compile(valuesSchema);

test('every declared limit of a release has a case', () => {
  // These structs describe a client, so no release file has them.
  const ofClient = /^(RedisAttributes|EnvProps|ConnectProps)\./;
  const declared = Object.keys(LIMITS).filter((key) => !ofClient.test(key));
  expect(declared.filter((key) => !cases.some((each) => each.key === key))).toEqual([]);
});

test.each(cases)(
  'synth and editors: $path: $limit.reason',
  ({ limit, units, value, file, inChart }) => {
    if (value === undefined) throw new Error('add a value to TEXTS that breaks only this limit');
    expect(findProblems(file).join()).toContain(limit.reason);
    // JSON Schema cannot compare values with units.
    if (units && (limit.minimum ?? limit.maximum)) return;
    for (const validate of inChart ? [inRelease, inEditor] : [inRelease]) {
      validate(file);
      const hints = validate.errors?.map(
        ({ parentSchema }) => parentSchema?.errorMessage ?? parentSchema?.deprecationMessage,
      );
      expect(`${hints}`).toContain(limit.reason);
    }
  },
);

/** Each key and each limit once, because a run of Helm takes a while. */
const chartCases = cases
  .filter(({ inChart }) => inChart)
  .filter(
    ({ path, limit }, index, all) =>
      all.findIndex((each) => each.path === path) === index ||
      all.findIndex((each) => JSON.stringify(each.limit) === JSON.stringify(limit)) === index,
  );

const sample = sampleForTier(chartCases, ({ path, limit }) => `${path} ${limit.reason}`);

test.concurrent.each(sample)('the chart: $path: $limit.reason', async (each) => {
  const { path, limit, value, file } = each;
  const program = HELMS[chartCases.indexOf(each) % HELMS.length];
  const { refusal = '' } = await template({ ...file }, { program });
  for (const part of [
    'values/check.yaml',
    `\n${path}`,
    limit.reason,
    limit.allowed,
    inYaml(limit.fix),
  ])
    expect(refusal).toContain(part);
  const got = limit.nonEmpty ? '' : JSON.stringify(value).slice(0, 50);
  expect(refusal).toContain(`(got ${limit.sensitive ? 'a value that is not shown' : got}`);
  expect(refusal.length).toBeLessThan(800);
});

const probe = withChart('.', {
  'templates/probe.yaml':
    'breaks: [{{ range .Values.global.calls }}' +
    '{{ include "redisha.breaks" . | default "false" }},{{ end }}]',
});

test.each(HELMS)('%s judges all values around each limit as synth does', async (program) => {
  const limits = new Map(cases.map((each) => [JSON.stringify(each.limit), each]));
  const calls = [...limits.values()].flatMap(({ limit, units }) =>
    listCandidates(limit).map((value) => ({ limit, units, value })),
  );
  const values = JSON.stringify({ enabled: false, global: { calls } });
  const { stdout, error } = await helm(['template', probe, '-f-'], values, program);
  expect(error).toBeUndefined();
  const verdicts = stdout.match(/true|false/g) ?? [];
  expect(
    calls.filter(
      ({ limit, units, value }, index) => verdicts[index] !== `${!meetsLimit(limit, units, value)}`,
    ),
  ).toEqual([]);
});

test.each(HELMS)(
  '%s lint fails for a value that breaks a limit, with its hint',
  async (program) => {
    const { error } = await helm(['lint', CHART, '--set=members=2'], '', program);
    expect(error).toContain('members: losing one of two');
  },
);
