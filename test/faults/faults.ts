import { execFileSync } from 'node:child_process';
import { appendFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { cpus } from 'node:os';
import { dirname, join } from 'node:path';
import { parseArgs } from 'node:util';
import { kubectl } from '../support/e2e/command';
import { FAULTS, throughProxy } from '../support/e2e/faults';
import useTestCluster from '../support/e2e/kubeconfig';
import { MEMBERS, SentinelRelease } from '../support/e2e/sentinel-release';
import { SingleServerRelease } from '../support/e2e/single-server-release';
import { createTlsSetup } from '../support/e2e/tls';
import { findMaster } from '../support/load';
import { asking } from '../support/load/topology';
import { CLIENT_SETTINGS, installClients, measureClients } from './clients';
import { GIGABYTES, LARGE_RELEASE, rollingUpdate } from './large';
import { renderPage } from './page';
import { atRest } from './rest';
import {
  demandSetup,
  type Figures,
  KEYS,
  type Result,
  type Run,
  renderJson,
  updateResults,
} from './results';
import { SHARD_NAMES, SHARDS } from './shards';
import { binaryVersion, engineNamed, measureFault, type Suite, withRelease } from './suite';

const NAMES = ['rest', ...CLIENT_SETTINGS, ...Object.keys(FAULTS), 'large', 'compressed'];
const HELP = `npm run faults -- [options]

Injects faults into a release on the cluster that TEST_KUBECONFIG names, while four clients write as
fast as they can. Writes docs/explanation/measurements.md and measurements.json from the runs in
faults-report/, which must all be from one commit and one machine. Run nothing else on that machine.
The same command resumes after an interruption. Rows without new runs keep their published figures,
and the JSON file records the commit of each.

"rest" measures an idle pod. "large" times a rolling update with up to 2 GB, once, on the first
engine; it needs 10 GiB of memory and 25 GiB of disk. "compressed" repeats the largest with
rdbcompression. "defaults" and "advice" compare five client libraries on the first engine; installing
them needs npm, Python, Go and Maven. "tls" and "tls-..." need an image that was built with TLS.
"switchover" needs \`npm run build\`. "unplugged" and "blip" need CLUSTER_CUT_NODE and
CLUSTER_JOIN_NODE.

With --shards, it measures a RedisCluster, for shard-measurements.json. There, "scaling"
times a fourth shard with five million keys, "move" the move of 1 GB, "throughput" compares 3 shards
with 6, and "round" times the manager with up to 64 servers on loopback, from TEST_ENGINES.

  --shards        measures a RedisCluster
  --only NAMES    some of ${NAMES.join(', ')}
                  with --shards: ${SHARD_NAMES.join(', ')}
  --engine NAMES  default: redis-8.8,valkey-9.1; with --shards: valkey-9.1,redis-8.8
  --runs NUMBER   runs of each fault, including earlier results; default: 10
  --install       only installs the client libraries, for a cluster without a route to registries
  --page          only writes the page, from the results so far
`;

const ROOT = join(__dirname, '..', '..');

const SENTINEL: Suite = {
  results: 'measurements',
  scripts: ['lib/sentinel/scripts', 'lib/sentinel/proxy/haproxy.cfg'],
  engines: 'redis-8.8,valkey-9.1',
  names: NAMES,
  firstEngineOnly: [...CLIENT_SETTINGS, 'large', 'compressed'],
  runs: { rest: MEMBERS.length, large: GIGABYTES.length, compressed: 1 },
  measure,
};

/** The last commit of what runs in the pods. */
function runtimeVersion({ scripts }: Suite): string {
  const git = (...words: string[]) =>
    execFileSync('git', [...words, '--', 'lib/server/scripts', ...scripts], {
      cwd: ROOT,
      encoding: 'utf8',
    }).trim();
  return (
    git('log', '-1', '--format=%h') + (git('status', '--porcelain') === '' ? '' : ' with changes')
  );
}

function readRuns(file: string): Run[] {
  const lines = existsSync(file) ? readFileSync(file, 'utf8').trim().split('\n') : [];
  return lines.map((line) => JSON.parse(line));
}

async function main(): Promise<void> {
  const { values } = parseArgs({
    options: {
      shards: { type: 'boolean' },
      only: { type: 'string' },
      engine: { type: 'string' },
      runs: { type: 'string', default: '10' },
      install: { type: 'boolean' },
      page: { type: 'boolean' },
      help: { type: 'boolean' },
    },
  });
  if (values.help) return void process.stdout.write(HELP);
  if (values.install) return installClients();
  if (!values.page) useTestCluster();
  const suite = values.shards ? SHARDS : SENTINEL;
  const { names, firstEngineOnly } = suite;
  const only = values.only?.split(',') ?? names;
  const unknown = only.find((name) => !names.includes(name));
  if (unknown !== undefined) throw new Error(`--only takes ${names.join(', ')}; got ${unknown}`);

  const file = join(ROOT, 'faults-report', `${suite.results}.jsonl`);
  const results = () => readRuns(file);
  const version = runtimeVersion(suite);
  mkdirSync(dirname(file), { recursive: true });
  const measureMissing = async (engine: string, group: readonly string[]) => {
    const missing = (fault: string) => {
      const wanted = suite.runs[fault] ?? +values.runs;
      const runs = results().filter((run) => run.engine === engine && run.fault === fault);
      // A run with several client libraries has figures for each.
      return wanted - runs.filter(({ client }) => client === runs[0].client).length;
    };
    const cluster = await describeCluster();
    demandSetup(results(), { version, cluster });
    const add = (run: Figures) =>
      appendFileSync(file, `${JSON.stringify({ ...run, version, cluster })}\n`);
    const faults = group.filter((fault) => only.includes(fault) && missing(fault) > 0);
    if (faults.length > 0) await suite.measure(engine, faults, missing, add);
  };
  const engines = values.page ? [] : (values.engine ?? suite.engines).split(',');
  const onEveryEngine = names.filter((name) => !firstEngineOnly.includes(name));
  for (const engine of engines) await measureMissing(engine, onEveryEngine);
  for (const engine of engines.slice(0, 1)) await measureMissing(engine, firstEngineOnly);
  publish(suite, results());
}

function publish(suite: Suite, runs: readonly Run[]): void {
  const folder = join(ROOT, 'docs', 'explanation');
  const fileOf = ({ results }: Suite) => join(folder, `${results}.json`);
  const read = (each: Suite): Result[] => JSON.parse(readFileSync(fileOf(each), 'utf8'));
  const published = read(suite).filter(({ fault }) => suite.names.includes(fault));
  writeFileSync(fileOf(suite), renderJson(updateResults(published, runs)));
  writeFileSync(join(folder, 'measurements.md'), renderPage(read(SENTINEL), read(SHARDS)));
}

/** Injects faults until no run is missing. */
async function measure(
  engine: string,
  faults: readonly string[],
  missing: (fault: string) => number,
  add: (run: Figures) => void,
) {
  const measureOnOneRelease = (group: readonly string[]) =>
    withRelease(new SentinelRelease(engineNamed(engine)), async (release) => {
      await install(release, group);
      const server = await binaryVersion(await findMaster(release.connection), release.connection);
      for (const fault of group) {
        await prepare(release, fault);
        for await (const figures of inject(release, fault, missing(fault)))
          add({ engine, server, fault, ...figures });
      }
    });
  const needsOwnRelease = (fault: string) => ['throttled', 'compressed'].includes(fault);
  const shared = faults.filter((fault) => !needsOwnRelease(fault) && fault !== 'single');
  for (const group of [shared.filter((fault) => !needsTls(fault)), shared.filter(needsTls)])
    if (group.length > 0) await measureOnOneRelease(group);
  for (const fault of faults.filter(needsOwnRelease)) await measureOnOneRelease([fault]);
  if (!faults.includes('single')) return;
  await withRelease(new SingleServerRelease(engineNamed(engine)), async (release) => {
    await release.install();
    for (let run = missing('single'); run > 0; run--)
      add({ engine, fault: 'single', ...(await measureFault(release, FAULTS.single)) });
  });
}

function needsTls(fault: string): boolean {
  return fault.startsWith('tls');
}

function install(release: SentinelRelease, faults: readonly string[]): Promise<void> {
  if (faults.includes('throttled'))
    return release.install({ resources: { redis: { cpuLimit: '200m' } } });
  if (faults.includes('compressed'))
    return release.install({ ...LARGE_RELEASE, redisConfig: { rdbcompression: true } });
  if (!faults.some(needsTls)) return release.install(faults.includes('large') ? LARGE_RELEASE : {});
  const { props, secret, client } = createTlsSetup();
  release.connection = { ...release.connection, tls: client };
  return release.install(props, secret);
}

/** Yields the figures of this many runs. */
async function* inject(release: SentinelRelease, fault: string, runs: number) {
  if (fault === 'rest') {
    yield* await atRest(release, ['redis', 'sentinel']);
  } else if (fault === 'large' || fault === 'compressed') {
    for (const gigabytes of GIGABYTES.slice(-runs)) yield rollingUpdate(release, gigabytes);
  } else if (fault === 'defaults' || fault === 'advice') {
    yield* measureClients(release, fault, runs);
  } else {
    const clients = fault.startsWith('proxy') ? await throughProxy(release) : {};
    for (let run = 0; run < runs; run++)
      yield measureFault(release, FAULTS[fault as keyof typeof FAULTS], clients);
  }
}

async function prepare(release: SentinelRelease, fault: string): Promise<void> {
  if (fault.startsWith('all') || fault.startsWith('proxy')) await fill(release);
  if (fault.startsWith('proxy')) await release.apply({ proxy: {} });
}

/** Data besides that of the clients, to load and to copy. */
async function fill(release: SentinelRelease): Promise<void> {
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
