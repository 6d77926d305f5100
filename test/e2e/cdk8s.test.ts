import { cpSync, existsSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { kubectl, run } from '../support/e2e/command';
import {
  askRedis,
  edit,
  install,
  ROOT,
  shell,
  temporaryFolder,
  withNamespace,
} from '../support/e2e/reader';
import { readBlocks } from '../support/markdown';

// The main job, as in the README: edit, synth, review the snapshot, and apply.

const clone = temporaryFolder();
const [apply, diff, ...untested] = readBlocks('README.md')
  .filter(({ language, code }) => language === 'sh' && !code.startsWith('npm ci'))
  .map(({ code }) => code);

/** Sees the snapshot fail, and accepts the change. Returns the lines that the diff adds. */
async function review(folder: string): Promise<string[]> {
  const output = await shell(folder, '! npx jest main.test.ts');
  const changed = output.match(/^ +[-+] .*/gm) ?? [];
  expect(output).toContain('1 snapshot failed');
  expect(changed.length).toBeLessThan(40);
  await shell(folder, 'npx jest main.test.ts -u && npx jest main.test.ts');
  return changed.flatMap((line) => /^ +\+ +(.*)/.exec(line)?.[1] ?? []);
}

test('in a fresh clone, edits of main.ts, a template and a script reach the pods', async () => {
  expect(untested).toEqual([]);
  // Unlike `git clone`, this includes the changes that are not committed yet.
  const files = await run('git', ['-C', ROOT, 'ls-files', '-zco', '--exclude-standard']);
  for (const file of files.split('\0'))
    if (file && existsSync(join(ROOT, file))) cpSync(join(ROOT, file), join(clone, file));
  symlinkSync(join(ROOT, 'node_modules'), join(clone, 'node_modules'));
  cpSync(join(ROOT, 'build'), join(clone, 'build'), { recursive: true });
  await shell(clone, 'git init && git add dist && git -c user.name=a -c user.email=a commit -m a');

  edit(clone, 'main.ts', '8Gi', '20Gi');
  edit(clone, 'lib/server/scripts/redis.conf', /^tcp-keepalive .*/m, 'tcp-keepalive 77');
  edit(clone, 'lib/sentinel/scripts/init.sh', /^main$/m, 'log edited\nmain');
  // A larger PVC needs steps, so `diff` ends with an exit code of its own.
  expect(await shell(clone, `${diff.trim()} || true`)).toMatch(/tcp-keepalive.*77/);
  expect(await review(clone)).toEqual(
    expect.arrayContaining([
      'storage: 20Gi',
      'tcp-keepalive 77',
      expect.stringMatching(/^\(scripts\)/),
    ]),
  );
  // The snapshot has only a hash of the scripts.
  expect(await run('git', ['-C', clone, 'diff', 'dist'])).toMatch(/^\+ +log edited$/m);

  // tutorial.test.ts may be using the namespace `shop` meanwhile.
  await withNamespace('clone', async () => {
    await install(clone, apply.replaceAll('shop', 'clone'));
    expect(await kubectl('-n clone get pvc data-redis-0')).toContain('20Gi');
    expect(await askRedis('clone', 'redis-0', 'CONFIG GET tcp-keepalive')).toContain('77');
    expect(await kubectl('-n clone logs redis-0 -c redis')).toContain('init.sh: edited');
  });
}, 1_200_000);
