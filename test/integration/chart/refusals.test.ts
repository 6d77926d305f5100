import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { ENUMS } from '../../../tables/props';
import { expectNoMore, synth, template } from '../../support/chart/helm';
import { FACTORIES } from '../../support/cli/release-files';
import type { Values } from '../../support/manifests';
import { sampleForTier } from '../../support/tier';

// Whatever synth refuses, the chart refuses.

/** Where a value of a class goes, for the lines that make only that value. */
const PLACES = {
  Peer: '{ networkPolicy: { allowFrom: [$&] } }',
  Tls: '{ tls: $& }',
  RedisStorage: '{ storage: $& }',
  BackupStore: "{ backup: { schedule: '@daily', to: $& } }",
};

/** A line of refused.txt as values, unless it is about something that only code can do. */
function toValues(line: string): Values[] {
  if (/^\w+: /.test(line)) return line.includes('---') ? [] : [parse(line.replaceAll('\\n', '\n'))];
  const [, place = '$&'] =
    Object.entries(PLACES).find(([type]) => line.startsWith(`${type}.`)) ?? [];
  const code = line.replace(/.+/, place);
  if (!code.startsWith('{')) return [];
  const names = { ...ENUMS, ...FACTORIES };
  const values = new Function(...Object.keys(names), `return ${code}`)(...Object.values(names));
  return [JSON.parse(JSON.stringify(values))];
}

const examples = readFileSync(join(__dirname, '../../unit/lib/refused.txt'), 'utf8')
  .split('\n')
  .filter((line) => !line.startsWith('#'))
  .flatMap((line) => toValues(line).map((values) => ({ line, values })));

test("nearly all of the library's examples are refused as values too", () => {
  // The others lack a namespace, which Helm always has, or have a value that YAML can't express.
  const refused = examples.filter(({ values }) => synth(values).refusal);
  expect(refused.length).toBeGreaterThan(Math.max(300, examples.length - 10));
});

const sample = sampleForTier(examples, ({ line }) => line);

test.concurrent.each(sample)('$line', ({ values }) => expectNoMore(values));

test.concurrent.each([
  [{ migration: {} }, /migration: the chart does not have .*`cdk8s-redis-ha apply`/],
  [{ pod: { sidecars: [] } }, /pod\.sidecars: the chart does not have/],
  [{ kind: 'RedisCluster' }, /kind: .*for shards/],
  [{ replicas: 3 }, /replicas: unknown key.*write members: 3/],
  [{ persistence: {} }, /persistence: unknown key.*write storage: \{ persistentVolumeClaim: /],
  [{ architecture: 'replication' }, /architecture: unknown key.*another chart/],
  [{ redisConfig: { requirepass: 'hunter2' } }, /^(?!.*hunter2).*use the auth setting/s],
])('%j is refused by name, with the way to get it', async (values, message) => {
  expect((await template(values)).refusal).toMatch(message);
});
