import { cpSync, existsSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { devDependencies, overrides } from '../../package.json';
import { kubectl, run } from '../support/e2e/command';
import { blocks, install, ROOT, shell, temporaryFolder } from '../support/e2e/reader';

// The main job, as the README has it: edit, synth, review the snapshot, apply, and write a key.

const [clone, app, tools] = [temporaryFolder(), temporaryFolder(), temporaryFolder()];
const [apply, ...untested] = blocks('sh').filter((block) => block.startsWith('kubectl'));

function edit(folder: string, file: string, old: string | RegExp, replacement: string): void {
  const text = readFileSync(join(folder, file), 'utf8');
  expect(text).toMatch(old);
  writeFileSync(join(folder, file), text.replace(old, replacement));
}

/** Sees the snapshot fail, and accepts the change. Returns the lines that the diff adds. */
async function review(folder: string): Promise<string[]> {
  const diff = await shell(folder, '! npx jest main.test.ts');
  const changed = diff.match(/^ +[-+] .*/gm) ?? [];
  expect(diff).toContain('1 snapshot failed');
  expect(changed.length).toBeLessThan(40);
  await shell(folder, 'npx jest main.test.ts -u && npx jest main.test.ts');
  return changed.flatMap((line) => /^ +\+ +(.*)/.exec(line)?.[1] ?? []);
}

const readSetting = (namespace: string, name: string) =>
  kubectl(`-n ${namespace} exec redis-0 -c redis -- sh /etc/redis/cli.sh CONFIG GET ${name}`);

test('in a fresh clone, edits of main.ts, a template and a script reach the pods', async () => {
  expect(untested).toEqual([]);
  // Unlike `git clone`, this includes the changes that are not committed yet.
  const files = await run('git', ['-C', ROOT, 'ls-files', '-zco', '--exclude-standard']);
  for (const file of files.split('\0'))
    if (file && existsSync(join(ROOT, file))) cpSync(join(ROOT, file), join(clone, file));
  await shell(clone, 'npm ci');

  edit(clone, 'main.ts', '8Gi', '20Gi');
  edit(clone, 'lib/server/scripts/redis.conf', /^tcp-keepalive .*/m, 'tcp-keepalive 77');
  edit(clone, 'lib/sentinel/scripts/init.sh', /^main$/m, 'log edited\nmain');
  await shell(clone, 'npx cdk8s synth');
  expect(await review(clone)).toEqual(
    expect.arrayContaining(['storage: 20Gi', 'tcp-keepalive 77', 'log edited']),
  );

  await install(clone, apply, async (namespace) => {
    expect(await kubectl(`-n ${namespace} get pvc data-redis-0`)).toContain('20Gi');
    expect(await readSetting(namespace, 'tcp-keepalive')).toContain('77');
    expect(await kubectl(`-n ${namespace} logs redis-0 -c redis`)).toContain('init.sh: edited');
  });
}, 1_200_000);

/**
 * `cdk8s init` would install the latest packages, and download the Kubernetes schema. So it gets an
 * npm that does nothing, and the app gets the versions of this checkout's lock file. That lacks
 * ts-node and ts-jest, for which tsc and swc stand in.
 */
async function createApp(): Promise<void> {
  symlinkSync('/usr/bin/true', join(tools, 'npm'));
  await shell(app, `PATH="${tools}:${ROOT}/node_modules/.bin:$PATH" cdk8s init typescript-app`);
  const isNeeded = /^(cdk8s(-cli|-plus-27)?|constructs|typescript|jest|@(swc|types)\/.*)$/;
  const needed = Object.entries(devDependencies).filter(([name]) => isNeeded.test(name));
  const manifest = { name: 'shop', devDependencies: Object.fromEntries(needed), overrides };
  writeFileSync(join(app, 'package.json'), JSON.stringify(manifest));
  cpSync(join(ROOT, 'package-lock.json'), join(app, 'package-lock.json'));
  edit(app, 'cdk8s.yaml', 'npx ts-node main.ts', 'npx tsc --skipLibCheck && node main.js');
  edit(app, 'jest.config.js', 'ts-jest', '@swc/jest');
}

const SNAPSHOT_TEST = `import { Testing } from 'cdk8s';
import { chart } from '../cluster/main';
test('the manifests', () => expect(Testing.synth(chart)).toMatchSnapshot());
`;

test("in a new app with the packed library, an edit of the README's code reaches the pods", async () => {
  await createApp();
  // Its scripts would rebuild the checkout, which other tests are using.
  await shell(ROOT, `npm pack --ignore-scripts --pack-destination "${tools}"`);
  // Resolving peers needs a registry. test/package does that.
  await shell(app, `npm install --legacy-peer-deps "${tools}"/*.tgz`);
  const example = blocks('ts').find((block) => block.includes("from 'cdk8s-redis-ha'"));
  writeFileSync(join(app, 'main.ts'), `${example}export { chart };\n`);
  writeFileSync(join(app, 'main.test.ts'), SNAPSHOT_TEST);
  await shell(app, 'npx jest main.test.ts -u');

  edit(app, 'main.ts', "(chart, 'redis')", "(chart, 'redis', { redisConfig: { timeout: 900 } })");
  expect(await review(app)).toContain('timeout 900');
  await shell(app, 'npx cdk8s synth');

  const inWeb = apply.replaceAll(/\bdata\b/g, 'web').replace('redis.k8s.yaml', 'shop.k8s.yaml');
  await install(app, inWeb, async (namespace) => {
    expect(await readSetting(namespace, 'timeout')).toContain('900');
    // The application's image does not exist, but its pod gets past the wait for a master.
    await kubectl(`-n ${namespace} wait --for=condition=Initialized pods --all --timeout=300s`);
  });
}, 1_200_000);
