// Takes a release and its application through a table of changes, by `apply` or by the script of
// `diff --script`, while clients write. Both must lose nothing, and leave what the file declares.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { App, Chart } from 'cdk8s';
import { STEPS } from '../../../cli/changes';
import { Engine, k8s, Redis, RedisCluster, type RedisProps } from '../../../lib';
import { describeReport } from '../load';
import type { Manifest } from '../manifests';
import { GENTLE, PROGRAM, sessionWith } from './cli-session';
import { kubectl } from './command';
import { SentinelRelease } from './sentinel-release';
import { ShardedRelease } from './sharded-release';

/** A StorageClass like the default one, under another name. */
export const OTHER_CLASS = 'redis-test-other';

export interface Revision {
  readonly props?: RedisProps & { readonly shards?: number; readonly membersPerShard?: number };
  /** The application's login. */
  readonly user?: string;
}

export interface TableRow extends Revision {
  readonly title: string;
  /** Whether both tools must refuse it, and change nothing. */
  readonly isRefused?: boolean;
}

export interface Table {
  readonly tool: 'apply' | 'script';
  readonly first: Revision;
  readonly rows: readonly TableRow[];
  readonly isSharded?: boolean;
  /** Whether `kubectl apply --server-side` has installed the release and its application. */
  readonly isServerSide?: boolean;
  /** Whether to kill the run once in each step, and start it again. */
  readonly kills?: boolean;
}

/** Logs in to every member again and again, and needs a while to finish its work when it stops. */
const WORKER = `trap 'stop=$(($(date +%s) + 8))' TERM
export REDISCLI_AUTH="$REDIS_PASSWORD"
while [ "$(date +%s)" -lt "\${stop:-9999999999}" ]; do
  for host in $HOSTS; do
    timeout 2 redis-cli -h "$host" --user "\${REDIS_USERNAME:-default}" PING 2>&1 | grep WRONGPASS
  done
  sleep 2
done`;

function synthesize(namespace: string, { props, user }: Revision, isSharded: boolean): string {
  const app = new App();
  const chart = new Chart(app, 'shop', { namespace });
  const settings: object = { development: true, ...props };
  const redis = new (isSharded ? RedisCluster : Redis)(chart, 'redis', settings);
  const labels = { app: 'worker' };
  const hosts = [0, 1].map((ordinal) => `redis${isSharded ? '-shard0' : ''}-${ordinal}`);
  const container = {
    name: 'worker',
    image: Engine.valkey('9.1').image,
    command: ['sh', '-c', WORKER],
    env: [{ name: 'HOSTS', value: hosts.join(' ') }],
    securityContext: {
      runAsNonRoot: true,
      runAsUser: 1000,
      allowPrivilegeEscalation: false,
      capabilities: { drop: ['ALL'] },
      seccompProfile: { type: 'RuntimeDefault' },
    },
  };
  const template = { metadata: { labels }, spec: { containers: [container] } };
  const spec = { selector: { matchLabels: labels }, template };
  redis.connect(new k8s.KubeDeployment(chart, 'worker', { metadata: { name: 'worker' }, spec }), {
    user,
  });
  return app.synthYaml();
}

async function addOtherClass(): Promise<void> {
  const { items } = JSON.parse(await kubectl('get storageclasses -o json'));
  const isDefault = ({ metadata }: Manifest) =>
    metadata.annotations?.['storageclass.kubernetes.io/is-default-class'] === 'true';
  // Another test file may create it at the same moment.
  await kubectl('apply --server-side -f -', {
    ...items.find(isDefault),
    metadata: { name: OTHER_CLASS },
  });
}

const STEP_BEGINS = /^Step \d+|^(?!Comparing|Checking)\w.*\.\.\.$/gm;

/** A quick step is killed at its end or just after it, and a slow one in the middle. */
const KILL_MILLISECONDS = 700;

/**
 * Runs a command, and kills it with its children soon after a line that begins a step for the first
 * time. Returns undefined then.
 */
async function attempt(command: string[], cwd: string, killedAt?: Set<string>) {
  const child = spawn(command[0], command.slice(1), { cwd, detached: true, stdio: 'pipe' });
  child.stdin.end();
  let output = '';
  let timer: NodeJS.Timeout | undefined;
  const read = (chunk: Buffer) => {
    output += chunk;
    const step = output.match(STEP_BEGINS)?.find((line) => killedAt && !killedAt.has(line));
    if (step === undefined || timer) return;
    killedAt?.add(step);
    timer = setTimeout(() => process.kill(-Number(child.pid), 'SIGKILL'), KILL_MILLISECONDS);
  };
  child.stdout.on('data', read);
  child.stderr.on('data', read);
  child.on('exit', () => clearTimeout(timer));
  const [code] = await once(child, 'close');
  return code === null ? undefined : { code: code as number, output };
}

/** Like a user who has done each step that is up to them. Returns the exit code. */
async function runToEnd(first: string[], cwd: string, kills = false): Promise<number> {
  const killedAt = kills ? new Set<string>() : undefined;
  let command = first;
  for (;;) {
    const result = await attempt(command, cwd, killedAt);
    if (result === undefined) continue;
    if (result.code === 1) throw new Error(result.output);
    const next = /Then run: (.*)/.exec(result.output)?.[1].trim().split(' ');
    if (next === undefined) return result.code;
    command = next;
  }
}

export function describeChangeTable(table: Table): void {
  const { tool, first, rows, isSharded = false, isServerSide, kills } = table;
  const engine = Engine.valkey('9.1');
  const session = sessionWith(
    isSharded ? new ShardedRelease(engine) : new SentinelRelease(engine),
    {},
  );
  const { release, folder, step } = session;
  const file = join(folder, 'app.k8s.yaml');
  const write = (revision: Revision) =>
    writeFileSync(file, synthesize(release.namespace, revision, isSharded));

  /** Returns the exit code. */
  async function deploy(): Promise<number> {
    const apply = [process.execPath, PROGRAM, 'apply', file, '--yes', '--checked'];
    if (tool === 'apply') return runToEnd(apply, folder, kills);
    const { stdout, code } = await session.attempt('diff', file, '--script', '--allow-new');
    writeFileSync(join(folder, 'steps.sh'), stdout);
    return code === 0 ? runToEnd(['sh', 'steps.sh'], folder, kills) : code;
  }

  /** What both tools must leave: the file's objects, and no others of the release. */
  async function expectDeclaredState(): Promise<void> {
    const { stdout, code } = await session.attempt('diff', file);
    expect({ stdout, code }).toEqual({ stdout: expect.stringMatching(/^No change.*\n$/), code: 0 });
    // The plan of `apply` also has the ConfigMaps and PVCs that differ.
    const [{ steps }] = JSON.parse(await session.command('apply', file, '--dry-run', '-o', 'json'));
    // After a server-side apply, it would apply once more, to record the manifests on the objects.
    const expected = isServerSide && tool === 'script' ? [STEPS.apply.text, STEPS.wait.text] : [];
    expect(steps).toEqual(expected);
  }

  async function expectDeclaredVolumes(): Promise<void> {
    const { items } = JSON.parse(await release.kubectl('get statefulsets -o json'));
    for (const { metadata, spec } of items as Manifest<'StatefulSet'>[]) {
      const wanted = spec.volumeClaimTemplates?.[0].spec;
      for (let ordinal = 0; ordinal < spec.replicas; ordinal++) {
        const pod = `${metadata.name}-${ordinal}`;
        const claim = await release.field(`pod/${pod}`, '.spec.volumes[*]..claimName');
        expect(claim).toBe(wanted ? `data-${pod}` : '');
        if (!wanted) continue;
        const className = await release.field(`pvc/${claim}`, '.spec.storageClassName');
        expect(className === OTHER_CLASS).toBe(wanted.storageClassName === OTHER_CLASS);
      }
    }
  }

  /** The failed logins of the application while `work` runs. A pod takes its log along. */
  async function watchLogins(work: Promise<unknown>): Promise<string> {
    let failures = '';
    const end = work.then(() => true);
    do failures ||= await release.kubectl('logs -l app=worker').catch(() => '');
    while (!(await Promise.race([end, sleep(3000, false)])));
    return failures;
  }

  step(`${tool}: install`, async () => {
    await addOtherClass();
    write(first);
    if (isServerSide) {
      const keys = ['redis', first.user].map(
        (user) => `--from-literal=${user}-password=of-${user}`,
      );
      await release.kubectl(['create', 'secret', 'generic', 'redis', ...keys]);
      await release.kubectl(`apply --server-side -f ${file}`);
      await release.rolledOut();
    } else await session.command('apply', file, '--yes');
    await release.locate();
    await session.command('cli', '--', 'SET', 'from-the-start', 'kept');
  });

  for (const row of rows) {
    step(`${tool}: ${row.title}`, async () => {
      write(row);
      if (row.isRefused) {
        const read = () => release.kubectl('get statefulsets -o jsonpath={..generation}');
        const before = await read();
        expect([await deploy(), await read()]).toEqual([2, before]);
        return;
      }
      const load = await release.load(GENTLE);
      await load.steady();
      const deployed = deploy().then(async (code) => {
        expect(code).toBe(0);
        await release.kubectl('rollout status deployment/worker --timeout=120s');
      });
      expect(await watchLogins(deployed)).toBe('');
      await release.locate();
      await load.steady({ deadlineMilliseconds: 120_000 });
      const report = await load.finish('nodes' in release.connection ? release.connection : {});
      process.stderr.write(`figure: ${describeReport(`${tool}, ${row.title}`, report)}\n`);
      expect(report.lost).toBe(0);
      expect(await session.command('cli', '--', 'GET', 'from-the-start')).toContain('kept');
      const user = await release.field(
        'deployment/worker',
        '..env[?(@.name=="REDIS_USERNAME")].value',
      );
      expect(user).toBe(row.user ?? '');
      await expectDeclaredState();
      await expectDeclaredVolumes();
    });
  }
}
