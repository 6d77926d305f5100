import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { run } from '../../../../cli';

const project = mkdtempSync(join(tmpdir(), 'init-'));
const installed = join(project, 'node_modules', 'cdk8s-redis-ha');
mkdirSync(installed, { recursive: true });
writeFileSync(join(installed, 'release.schema.json'), '{}');

test('writes a release file whose commented lines are the defaults', async () => {
  const file = join(project, 'release.yaml');
  expect((await run(['init', file])).stderr).toContain(`npx cdk8s-redis-ha apply ${file}`);
  const { output } = await run(['synth', file]);
  const text = readFileSync(file, 'utf8');
  const whole = join(project, 'whole.yaml');
  writeFileSync(
    whole,
    text.replace('# namespace', '## namespace').replaceAll(/^# (?=[a-z]+: )/gm, ''),
  );
  expect(readFileSync(whole, 'utf8')).toContain('\nmembers: 3\n');
  expect((await run(['synth', whole])).output).toBe(output);
});

test('writes the namespace of the command line', async () => {
  const file = join(project, 'cart.yaml');
  await run(['init', file, '-n', '2026']);
  expect((await run(['synth', file])).output).toContain('namespace: "2026"');
});

test('its example of a backup works', async () => {
  const file = join(project, 'backup.yaml');
  await run(['init', file]);
  writeFileSync(file, readFileSync(file, 'utf8').replace('#   backup:', 'backup:'));
  expect((await run(['synth', file])).output).toContain('kind: CronJob');
});

test('the first line leads editors to the schema of the installed package', async () => {
  const folder = join(project, 'deploy', 'shop');
  mkdirSync(folder, { recursive: true });
  const file = join(folder, 'redis.yaml');
  await run(['init', file]);
  const line =
    '# yaml-language-server: $schema=../../node_modules/cdk8s-redis-ha/release.schema.json\n';
  expect(readFileSync(file, 'utf8').slice(0, line.length)).toBe(line);
});

test('fails for two files', async () => {
  expect(await run(['init', 'one.yaml', 'other.yaml'])).toMatchObject({
    stderr: expect.stringContaining('too many arguments'),
    code: 1,
  });
});
