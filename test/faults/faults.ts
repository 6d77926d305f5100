import { execFileSync } from 'node:child_process';
import { appendFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { cpus } from 'node:os';
import { dirname, join } from 'node:path';
import { parseArgs } from 'node:util';
import { Engine } from '../../lib';
import { kubectl } from '../cluster/command';
import { FAULTS, throughProxy } from '../cluster/faults';
import { ClusterRelease, MEMBERS } from '../cluster/release';
import { findMaster } from '../support/load';
import { asking, field } from '../support/load/topology';
import { GIGABYTES, LARGE_RELEASE, rollingUpdate } from './large';
import {
  demandVersion,
  type Figures,
  KEYS,
  type Run,
  renderJson,
  renderPage,
  updateResults,
} from './page';
import { atRest } from './rest';

const NAMES = ['rest', ...Object.keys(FAULTS), 'large'];
const HELP = `npm run faults -- [options]

Injects faults into a release on the cluster that KUBECONFIG names, while four clients write as fast
as they can. Replaces the figures that it measured in docs/explanation/measurements.md and
measurements.json. The others stay, and the page says which commit each is from. Run nothing else on
the machine. Runs are kept in faults-report/, so the same command resumes after an interruption.

"rest" measures an idle pod. "large" times a rolling update with up to 2 GB, once, on the first
engine; it needs 10 GiB of memory and 25 GiB of disk.

  --only NAMES    some of ${NAMES.join(', ')}
  --engine NAMES  default: redis-8.2,valkey-9.1
  --runs NUMBER   runs of each fault, including earlier results; default: 10
  --note TEXT     what else the machine does meanwhile, for the page
  --page          only writes the page, from the results so far
`;

const ROOT = join(__dirname, '..', '..');
const RESULTS = join(ROOT, 'faults-report', 'runs.jsonl');
const PUBLISHED = join(ROOT, 'docs', 'explanation', 'measurements');
/**
 * These need little CPU, or a timeout decides how long writes stop, so all engines are measured at
 * once. Restarts are not among them: a second release's writers would slow them down.
 */
const AT_ONCE = ['rest', 'hangs'];

/** The last commit of what runs in the pods. */
function runtimeVersion(): string {
  const git = (...words: string[]) =>
    execFileSync('git', [...words, '--', 'lib/server/scripts', 'lib/sentinel/scripts'], {
      cwd: ROOT,
      encoding: 'utf8',
    }).trim();
  return (
    git('log', '-1', '--format=%h') + (git('status', '--porcelain') === '' ? '' : ' with changes')
  );
}

function results(): Run[] {
  const lines = existsSync(RESULTS) ? readFileSync(RESULTS, 'utf8').trim().split('\n') : [];
  return lines.map((line) => JSON.parse(line));
}

async function main(): Promise<void> {
  const { values } = parseArgs({
    options: {
      only: { type: 'string', default: NAMES.join() },
      engine: { type: 'string', default: 'redis-8.2,valkey-9.1' },
      runs: { type: 'string', default: '10' },
      note: { type: 'string' },
      page: { type: 'boolean' },
      help: { type: 'boolean' },
    },
  });
  if (values.help) return void process.stdout.write(HELP);
  const only = values.only.split(',');
  const unknown = only.find((name) => !NAMES.includes(name));
  if (unknown !== undefined) throw new Error(`--only takes ${NAMES.join(', ')}; got ${unknown}`);

  const version = runtimeVersion();
  demandVersion(results(), version);
  mkdirSync(dirname(RESULTS), { recursive: true });
  const measureMissing = async (engine: string, names: readonly string[], note?: string) => {
    const missing = (fault: string) => {
      const wanted = { rest: MEMBERS.length, large: GIGABYTES.length }[fault] ?? +values.runs;
      return (
        wanted - results().filter((run) => run.engine === engine && run.fault === fault).length
      );
    };
    const notes = [note, values.note].filter(Boolean).join('; ') || undefined;
    const cluster = await describeCluster();
    const add = (run: Figures) =>
      appendFileSync(RESULTS, `${JSON.stringify({ ...run, version, cluster, note: notes })}\n`);
    const faults = names.filter((fault) => only.includes(fault) && missing(fault) > 0);
    if (faults.length > 0) await measure(engine, faults, missing, add);
  };
  const engines = values.page ? [] : values.engine.split(',');
  const alone = NAMES.filter((name) => ![...AT_ONCE, 'large'].includes(name));
  for (const engine of engines) await measureMissing(engine, alone);
  await Promise.all(
    engines.map((engine) =>
      measureMissing(
        engine,
        AT_ONCE,
        engines.length > 1 ? 'both engines ran at the same time' : undefined,
      ),
    ),
  );
  for (const engine of engines.slice(0, 1)) await measureMissing(engine, ['large']);
  const updated = updateResults(JSON.parse(readFileSync(`${PUBLISHED}.json`, 'utf8')), results());
  writeFileSync(`${PUBLISHED}.md`, renderPage(updated));
  writeFileSync(`${PUBLISHED}.json`, renderJson(updated));
}

/** Injects faults with one release, until none is missing. */
async function measure(
  engine: string,
  faults: readonly string[],
  missing: (fault: string) => number,
  add: (run: Figures) => void,
) {
  const [family, version] = engine.split('-');
  const release = new ClusterRelease(
    family === 'valkey' ? Engine.valkey(version) : Engine.redis(version),
  );
  process.once('SIGINT', () => release.delete().finally(() => process.exit(130)));
  try {
    await release.install(faults.includes('large') ? LARGE_RELEASE : {});
    const server = await binaryVersion(release);
    const runOnce = async (fault: string) => {
      if (fault === 'rest') return atRest(release);
      if (fault === 'large')
        return [await rollingUpdate(release, GIGABYTES[GIGABYTES.length - missing(fault)])];
      return [await measureFault(release, fault as keyof typeof FAULTS)];
    };
    for (const fault of faults) {
      if (fault.startsWith('all')) await fill(release);
      if (fault === 'proxy') await release.apply({ proxy: {} });
      while (missing(fault) > 0)
        for (const figures of await runOnce(fault)) add({ engine, server, fault, ...figures });
    }
  } catch (error) {
    process.stderr.write(`${await release.diagnostics()}\n`);
    throw error;
  } finally {
    await release.delete();
  }
}

async function measureFault(release: ClusterRelease, name: keyof typeof FAULTS) {
  const fault = FAULTS[name];
  const clients = name === 'proxy' ? await throughProxy(release) : {};
  let broken = '';
  const inject = async (master: string) => {
    broken = master;
    await fault.inject(release, master);
  };
  const report = await release.underLoad(fault.event, inject, { pauseMilliseconds: 0, ...clients });
  // Kubernetes waits longer before each restart of a container, up to five minutes. A new pod
  // begins anew.
  if (name === 'killed') await release.deletePods([broken]);
  return {
    stall: report.longestStallMs,
    lost: report.lost,
    timeline: report.timeline,
    lostByOne: Math.max(...report.lostPerWriter),
  };
}

/** The version of the binary, which can differ from the image's tag on a test cluster. */
async function binaryVersion(release: ClusterRelease): Promise<string | undefined> {
  const info = await asking(await findMaster(release.connection), release.connection, (redis) =>
    redis.info('server'),
  );
  return field(info, 'valkey_version') ?? field(info, 'redis_version');
}

/** Data besides that of the clients, to load and to copy. */
async function fill(release: ClusterRelease): Promise<void> {
  const write = "redis.call('SET', 'key:' .. key, string.rep('x', 100))";
  const script = `for key = 1, ${KEYS} do ${write} end`;
  await asking(await findMaster(release.connection), release.connection, (redis) =>
    redis.eval(script, 0),
  );
}

async function describeCluster(): Promise<string> {
  const { serverVersion } = JSON.parse(await kubectl('version -o json'));
  const nodes = (await kubectl('get nodes -l !node-role.kubernetes.io/control-plane -o name'))
    .trim()
    .split('\n').length;
  const machine = `${nodes} nodes that share ${cpus().length} cores (${cpus()[0].model.trim()})`;
  return `Kubernetes ${serverVersion.gitVersion}, ${machine}`;
}

main().catch((error) => {
  process.stderr.write(`${error.message}\n`);
  process.exitCode = 1;
});
