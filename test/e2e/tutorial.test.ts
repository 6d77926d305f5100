import { cpSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { devDependencies, overrides } from '../../package.json';
import { kubectl } from '../support/e2e/command';
import { askRedis, edit, ROOT, shell, temporaryFolder, withNamespace } from '../support/e2e/reader';
import { findCode } from '../support/markdown';

const [app, tools] = [temporaryFolder(), temporaryFolder()];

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
  const compileAndRun = 'npx tsc --skipLibCheck --types jest,node && node main.js';
  edit(app, 'cdk8s.yaml', 'npx ts-node main.ts', compileAndRun);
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
    if ((await askRedis('shop', pod, 'ROLE')).startsWith('master')) return pod;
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

    writeFileSync(join(app, 'main.test.ts'), tutorial('ts', 'Review.yaml'));
    await shell(app, tutorial('sh', 'npm test -- -u'));
    edit(app, 'main.ts', /development: true.*\n/, `$&${tutorial('text', 'redisConfig')}`);
    expect(await shell(app, '! npm test')).toContain(tutorial('diff', 'timeout').trim());
    await shell(app, tutorial('sh', 'npm test -- -u\nnpx cdk8s synth'));
    expect(await askRedis('shop', 'redis-0', 'CONFIG GET timeout')).toContain('900');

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
