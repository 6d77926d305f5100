import { cpSync, existsSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { devDependencies, overrides } from '../../package.json';
import { kubectl, run } from '../support/e2e/command';
import { install, ROOT, shell, temporaryFolder, withNamespace } from '../support/e2e/reader';
import { findCode, readBlocks } from '../support/markdown';

// The main job, as in the README and the tutorial: edit, synth, review the snapshot, and apply.

const [clone, app, tools] = [temporaryFolder(), temporaryFolder(), temporaryFolder()];
const [apply, ...untested] = readBlocks('README.md')
  .filter(({ language, code }) => language === 'sh' && !code.startsWith('npm ci'))
  .map(({ code }) => code);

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

const askRedis = (pod: string, command: string) =>
  kubectl(`-n shop exec ${pod} -c redis -- sh /etc/redis/cli.sh ${command}`);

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

  await withNamespace('shop', async () => {
    await install(clone, apply);
    expect(await kubectl('-n shop get pvc data-redis-0')).toContain('20Gi');
    expect(await askRedis('redis-0', 'CONFIG GET tcp-keepalive')).toContain('77');
    expect(await kubectl('-n shop logs redis-0 -c redis')).toContain('init.sh: edited');
  });
}, 1_200_000);

/**
 * Step 1 of the tutorial, without the internet. `cdk8s init` would install the latest packages, and
 * download the Kubernetes schema. So it gets an npm that does nothing, and the app gets the versions
 * of this checkout's lock file. That lacks ts-node and ts-jest, for which tsc and swc stand in.
 */
async function createApp(): Promise<void> {
  symlinkSync('/usr/bin/true', join(tools, 'npm'));
  await shell(app, `PATH="${tools}:${ROOT}/node_modules/.bin:$PATH" cdk8s init typescript-app`);
  const isNeeded = /^(cdk8s(-cli|-plus-34)?|constructs|typescript|jest|@(swc|types)\/.*)$/;
  const needed = Object.entries(devDependencies).filter(([name]) => isNeeded.test(name));
  const manifest = {
    name: 'shop',
    scripts: { test: 'jest' },
    devDependencies: Object.fromEntries(needed),
    overrides,
  };
  writeFileSync(join(app, 'package.json'), JSON.stringify(manifest));
  cpSync(join(ROOT, 'package-lock.json'), join(app, 'package-lock.json'));
  edit(app, 'cdk8s.yaml', 'npx ts-node main.ts', 'npx tsc --skipLibCheck && node main.js');
  edit(app, 'jest.config.js', 'ts-jest', '@swc/jest');
  // Its scripts would rebuild the checkout, which other tests are using.
  await shell(ROOT, `npm pack --ignore-scripts --pack-destination "${tools}"`);
  // Resolving peers needs a registry. test/integration/package does that.
  await shell(app, `npm install --legacy-peer-deps "${tools}"/*.tgz`);
}

const tutorial = (language: string, text: string) =>
  findCode('docs/tutorial/first-release.md', language, text);

async function findMaster(): Promise<string> {
  for (const pod of ['redis-0', 'redis-1', 'redis-2'])
    if ((await askRedis(pod, 'ROLE')).startsWith('master')) return pod;
  throw new Error('no pod is the master');
}

interface Visit {
  readonly master: string;
  readonly count: number;
}

/** A write of the tutorial's application: "master 10.96.0.7, visits 12". */
const VISIT = /^master (\S+), visits (\d+)$/gm;

/** Waits until the application has written again, and returns all its writes so far. */
async function waitForVisit(): Promise<Visit[]> {
  const readVisits = async () => {
    const log = await kubectl('-n shop logs deployment/counter -c counter');
    return [...log.matchAll(VISIT)].map(([, master, count]) => ({ master, count: Number(count) }));
  };
  const earlier = await readVisits();
  for (let seconds = 0; seconds < 120; seconds++) {
    await setTimeout(1000);
    const visits = await readVisits();
    if (visits.length > earlier.length) return visits;
  }
  throw new Error('the application does not write');
}

test('in a new app with the packed library, the tutorial connects, changes and fails over', async () => {
  await createApp();
  writeFileSync(join(app, 'main.ts'), tutorial('ts', 'class MyChart'));

  await withNamespace('shop', async () => {
    await shell(app, tutorial('sh', 'kubectl create namespace'));
    await waitForVisit();
    expect(await shell(app, tutorial('sh', '--tail=3'))).toMatch(/visits \d+/);

    await shell(app, tutorial('sh', 'npm test -- -u'));
    edit(app, 'main.ts', /development: true.*\n/, `$&${tutorial('text', 'redisConfig')}`);
    expect(await shell(app, '! npm test')).toContain(tutorial('diff', 'timeout').trim());
    await shell(app, tutorial('sh', 'npm test -- -u\nnpx cdk8s synth'));
    expect(await askRedis('redis-0', 'CONFIG GET timeout')).toContain('900');

    const master = await findMaster();
    const before = await waitForVisit();
    expect(await shell(app, tutorial('sh', 'cdk8s-redis-ha status'))).toContain(master);
    await shell(app, tutorial('sh', 'delete pod MASTER').replace('MASTER', master));
    const after = await waitForVisit();
    expect(after.at(-1)?.master).not.toBe(before.at(-1)?.master);
    // After a lost write, the application would see a count for the second time.
    const counts = after.map(({ count }) => count);
    expect(counts).toEqual([...new Set(counts)]);

    await shell(app, tutorial('sh', 'kubectl delete namespace'));
  });
}, 1_800_000);
