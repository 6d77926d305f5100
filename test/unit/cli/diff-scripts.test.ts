// What `diff` says about the scripts, and about a release that has them in its only ConfigMap.

import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { JsonPatch, Yaml } from 'cdk8s';
import { run } from '../../../cli';
import { BackupStore, type Redis, type RedisProps } from '../../../lib';
import { APP_NAMES, renderCurrent } from '../../../tools/package/baseline';
import { type Manifest, Rendered, render } from '../../support';

const folder = mkdtempSync(join(tmpdir(), 'diff-scripts-'));
let files = 0;

/** The exit code, and the output without its line wrapping. */
async function diff(...inputs: object[][]) {
  const paths = inputs.map((objects) => {
    const path = join(folder, `${files++}.yaml`);
    writeFileSync(path, Yaml.stringify(...objects));
    return path;
  });
  const { output = '', stderr, code } = await run(['diff', ...paths]);
  return { output: output.replace(/\s+/g, ' '), stderr, code };
}

const CONFIRMED = /Scripts: all .* unedited/;
const BACKUP: RedisProps = { backup: { schedule: '@daily', to: BackupStore.volume('backups') } };

test.each(APP_NAMES)('confirms the scripts of %s', async (name) => {
  const objects = renderCurrent(name);
  const other = render({}, 'other').objects;
  expect((await diff(other, [...other, ...objects])).output).toMatch(CONFIRMED);
});

const edit = (name: string) => JsonPatch.add(`/data/${name}`, 'true\n');

test.each<[string, (redis: Redis) => void]>([
  ['fence.sh', (redis) => redis.scriptsConfigMap.addJsonPatch(edit('fence.sh'))],
  ['init.sh', (redis) => redis.configMap.addJsonPatch(edit('init.sh'))],
  ['ready.sh', (redis) => redis.configMap.addJsonPatch(edit('ready.sh'))],
  ['upload.sh', (redis) => redis.backup?.scriptsConfigMap.addJsonPatch(edit('upload.sh'))],
  ['notes.txt', (redis) => redis.scriptsConfigMap.addJsonPatch(edit('notes.txt'))],
  [
    'watch.sh',
    (redis) =>
      redis.scriptsConfigMap.addJsonPatch(JsonPatch.copy('/data/cli.sh', '/data/watch.sh')),
  ],
])("names %s, and only that, if it is not the library's", async (name, patch) => {
  const { redis, objects } = render(BACKUP);
  patch(redis);
  const { output, code } = await diff(objects, new Rendered(redis).objects);
  expect(output).not.toMatch(CONFIRMED);
  expect(output.split('Scripts:')[1].match(/\b[\w-]+\.(sh|awk|txt)\b/g)).toEqual([name]);
  expect(code).toBe(0);
});

/** A release as earlier versions rendered it, with all of its files in one ConfigMap. */
function withOneConfigMap(props: RedisProps): Manifest[] {
  const { redis, scriptsConfigMap } = render(props);
  for (const [name, text] of Object.entries(scriptsConfigMap.data))
    redis.configMap.addJsonPatch(JsonPatch.add(`/data/${name}`, text));
  const volume = { name: 'config', configMap: { name: redis.configMap.name, defaultMode: 0o555 } };
  redis.statefulSet.addJsonPatch(JsonPatch.replace('/spec/template/spec/volumes/0', volume));
  return new Rendered(redis).objects.filter(
    ({ metadata }) => metadata.name !== scriptsConfigMap.metadata.name,
  );
}

test('from one ConfigMap to two, and back, shows only the setting that changes', async () => {
  const one = withOneConfigMap({ redisConfig: { hz: 20 } });
  const two = render({ redisConfig: { hz: 30 } }).objects;
  const [forward, back] = [await diff(one, two), await diff(two, one)];
  expect(forward.output).toMatch(/StatefulSet redis: - redis.conf: hz 20 -> 30 New: ConfigMap/);
  expect(back.output).toMatch(/StatefulSet redis: - redis.conf: hz 30 -> 20 Scripts:/);
  expect([forward.code, back.code]).toEqual([0, 0]);
});

test('a guard reads the settings from one ConfigMap as from two', async () => {
  const withoutPersistence: RedisProps = { redisConfig: { appendonly: 'no', save: '' } };
  const durable = render().objects;
  const expected = await diff(render(withoutPersistence).objects, durable);
  const actual = await diff(withOneConfigMap(withoutPersistence), durable);
  const verdict = ({ output }: { output: string }) => output.split('StatefulSet redis:')[0];
  expect(expected.code).toBe(2);
  expect(verdict(actual)).toBe(verdict(expected));
});
