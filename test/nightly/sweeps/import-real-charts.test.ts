// Renders the real charts, and compares them with what import makes of the same values. The
// repository can't include them, so it keeps what they yield: see unit/cli/import/behavior.test.ts.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { parse, parseAllDocuments } from 'yaml';
import { readFiles, type Tree } from '../../../cli/import';
import { isEmpty, leaves, merge, nest } from '../../../cli/import/tree';
import { helm } from '../../support/chart/helm';
import {
  type ChartCase,
  listServerWorkloads,
  listUnreported,
  readBehavior,
} from '../../support/import/behavior';
import { findRealValues } from '../../support/import/real-values';
import { notRun } from '../../support/not-run';

const { TEST_CHARTS: folder, TEST_VALUES, TEST_RECORD } = process.env;
const FACTS = join(__dirname, '../../support/import/recorded');

const TLS = {
  tls: {
    enabled: true,
    existingSecret: 'tls',
    certFilename: 'tls.crt',
    certKeyFilename: 'tls.key',
    certCAFilename: 'ca.crt',
  },
};
const SENTINEL = { architecture: 'replication', sentinel: { enabled: true } };
const RIGHTS = [
  {},
  { commands: '+@all -@dangerous' },
  { commands: '+@read', keys: '~shop:*', channels: '&news' },
  { commands: '', keys: null, channels: '' },
  { enabled: 'off' },
];
const users = RIGHTS.map((rights, index) => ({ username: `u${index}`, password: 'a', ...rights }));
const USERS = { auth: { acl: { enabled: true, users } } };
const MODES = [{}, SENTINEL];

/** For each chart, values whose keys are then varied one by one, and values to try as they are. */
const CHARTS: Record<string, { varied: Tree[]; fixed: Tree[] }> = {
  'bitnami/redis': {
    varied: MODES,
    fixed: [
      { architecture: 'standalone' },
      TLS,
      USERS,
      { master: { count: 2 } },
      { master: { count: 2 }, replica: { replicaCount: 1 } },
      { master: { count: 2 }, architecture: 'standalone' },
      { commonConfiguration: 'appendonly yes' },
    ],
  },
  'bitnami/valkey': {
    varied: MODES,
    fixed: [{ architecture: 'standalone' }, TLS, { primary: { replicaCount: 2 } }],
  },
  'cloudpirates/redis': { varied: MODES, fixed: [{ architecture: 'replication' }, TLS] },
  'cloudpirates/valkey': {
    varied: [{ config: { maxMemory: '100mb' } }, SENTINEL],
    fixed: [{ architecture: 'replication' }, TLS, { config: { extraConfig: ['appendonly yes'] } }],
  },
  'redis-ha': {
    varied: [{ auth: true, redisPassword: 'a', haproxy: { enabled: true } }],
    fixed: [
      { auth: true, redisPassword: 'a', authKey: 'own-key' },
      { redis: { customConfig: 'port 6379\nappendonly yes' } },
    ],
  },
  'valkey-io/valkey': {
    varied: [{}, { replica: { enabled: true }, persistence: { enabled: true, size: '8Gi' } }],
    fixed: [
      {
        auth: {
          enabled: true,
          aclUsers: { default: { password: 'a', permissions: '~* &* +@all' } },
        },
      },
    ],
  },
};

/** The keys that can change a `Behavior`, which keeps the number of renderings in the hundreds. */
const RELEVANT = /enabled$|^auth|^architecture|command|conf|save|port|replica(s|count)$|^tls/i;
const IRRELEVANT = /probe|securityContext|image|metrics|exporter|policy\.|pdb|rbac|serviceAccount/i;

/** Each key that has a default is removed, blanked and, if it is a switch, flipped. */
function vary(base: Tree, defaults: Tree): Tree[] {
  return leaves(defaults).flatMap(({ path, value }) => {
    const key = path.join('.');
    if (isEmpty(value) || !RELEVANT.test(key) || IRRELEVANT.test(key)) return [];
    const blank = value === false ? [] : [null, ''];
    const variants = typeof value === 'boolean' ? [...blank, !value] : blank;
    return variants.map((variant) => merge(base, nest(path, variant)));
  });
}

/** Undefined if the chart refuses the values, or renders no master that would start. */
async function render(
  name: string,
  values: Tree,
  ...flags: string[]
): Promise<ChartCase | undefined> {
  const path = join(String(folder), name);
  const { version } = parse(readFileSync(join(path, 'Chart.yaml'), 'utf8'));
  // Under this name, the objects are named as import guesses without a Helm release.
  const words = ['template', name.replace(/.*\//, ''), path, '--namespace=shop', '--skip-tests'];
  const { stdout, error } = await helm([...words, ...flags, '-f-'], JSON.stringify(values));
  if (error) return undefined;
  const documents = parseAllDocuments(stdout, { version: '1.1', uniqueKeys: false });
  const objects = documents.map((document) => document.toJS()).filter(Boolean);
  const [first] = listServerWorkloads(objects);
  if (first === undefined || first.metadata.name.endsWith('-replicas')) return undefined;
  const behavior = readBehavior(objects);
  const { save: _mayBeEmpty, ...directives } = behavior.directives;
  const isRunnable = [...behavior.ports, ...Object.values(directives)].every(Boolean);
  return isRunnable ? { chart: `${name}@${version}`, values, behavior } : undefined;
}

/** The first case, and each whose behavior differs from that of the first. */
async function renderVariants(name: string, base: Tree) {
  const defaults = parse(readFileSync(join(String(folder), name, 'values.yaml'), 'utf8'));
  const first = await render(name, base);
  if (first === undefined) throw new Error(`${name} refuses ${JSON.stringify(base)}`);
  const all = [first];
  for (const values of vary(base, defaults)) {
    const variant = await render(name, values);
    if (variant) all.push(variant);
  }
  const telling = all.filter(({ behavior }) => !isDeepStrictEqual(behavior, first.behavior));
  return { all, telling: [first, ...telling] };
}

const describeUnreported = (cases: ChartCase[]) =>
  cases.flatMap((each) =>
    listUnreported(each).map((text) => `${JSON.stringify(each.values)}: ${text}`),
  );

if (folder === undefined) notRun('real charts: set TEST_CHARTS to their folder');
else
  describe.each(Object.entries(CHARTS))('%s', (name, { varied, fixed }) => {
    test('the report mentions each difference, also for null and blank values', async () => {
      const cases: ChartCase[] = [];
      const facts: ChartCase[] = [];
      for (const base of varied) {
        const { all, telling } = await renderVariants(name, base);
        cases.push(...all);
        facts.push(...telling);
      }
      for (const values of fixed) {
        const rendered = await render(name, values);
        if (rendered === undefined) throw new Error(`${name} refuses ${JSON.stringify(values)}`);
        cases.push(rendered);
        facts.push(rendered);
      }
      if (TEST_RECORD) {
        const lines = facts.map((each) => `${JSON.stringify(each)}\n`);
        writeFileSync(join(FACTS, `${name.replace('/', '-')}.jsonl`), lines.join(''));
      }
      expect(describeUnreported(cases)).toEqual([]);
    }, 900_000);

    const files = findRealValues(TEST_VALUES).filter(({ chart }) => chart === name);
    if (files.length > 0)
      test("the report mentions each difference for other people's values", async () => {
        const cases: ChartCase[] = [];
        for (const { text, at } of files) {
          const { values } = readFiles([{ name: 'values.yaml', text }]);
          // These are for older versions, which may have had no schema.
          const own = (at ? values[at] : values) as Tree;
          const rendered = await render(name, own, '--skip-schema-validation');
          if (rendered) cases.push(rendered);
        }
        expect(cases).not.toEqual([]);
        expect(describeUnreported(cases)).toEqual([]);
      }, 900_000);
  });
