import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { Engine } from '../../../lib';
import { until } from '../servers/poll';
import { kubectl } from './command';
import { admitThisMachine } from './outside';
import { SentinelRelease } from './sentinel-release';
import type { TestRelease } from './test-release';

export const PROGRAM = join(__dirname, '../../../build/cli/main.js');

/** A load that leaves the CPU to the commands. */
export const GENTLE = { writers: 2, pauseMilliseconds: 20 };

export type CliSession = ReturnType<typeof cliSession>;

/** A session with a Sentinel release. */
export function cliSession() {
  const release = new SentinelRelease(Engine.valkey('9.1'));
  return sessionWith(release, { name: 'redis', engine: { valkey: '9.1' } });
}

/**
 * One release in an empty namespace, which the steps of a file operate by the command line.
 *
 * @param release for checks and load; after an install or new credentials, call its `locate()`
 * @param initial the content of release.yaml
 */
export function sessionWith<Release extends TestRelease>(release: Release, initial: object) {
  /** The working directory of the commands. */
  const folder = mkdtempSync(join(tmpdir(), 'cli-session-'));
  let settings = initial;
  let hasFailed = false;

  /** Writes a variant of release.yaml with other top-level settings, and returns its path. */
  function variant(file: string, changes: object): string {
    writeFileSync(join(folder, file), stringify({ ...settings, ...changes }));
    return join(folder, file);
  }

  /** Replaces top-level settings of release.yaml, and returns its path. */
  function edit(changes: object): string {
    settings = { ...settings, ...changes };
    return variant('release.yaml', {});
  }

  /** Runs the built command line in the namespace, whatever its exit code. */
  const attempt = (...words: string[]) =>
    new Promise<{ stdout: string; stderr: string; code: number }>((resolve) => {
      const scope = words[0] === 'synth' ? [] : ['--namespace', release.namespace];
      const args = [PROGRAM, ...scope, ...words];
      const options = { cwd: folder, timeout: 600_000 };
      execFile(process.execPath, args, options, (error, stdout, stderr) =>
        resolve({ stdout, stderr, code: error ? Number(error.code ?? 1) : 0 }),
      ).stdin?.end();
    });

  /** Returns the standard output of a command that must succeed. */
  async function command(...words: string[]): Promise<string> {
    const { stdout, stderr, code } = await attempt(...words);
    if (code !== 0) throw new Error(`${words.join(' ')}: exit code ${code}\n${stdout}${stderr}`);
    return stdout;
  }

  /** Kills a command once `isDue` holds, which is asked after each pause. It must still run. */
  async function interrupt(
    words: readonly string[],
    isDue: () => boolean | Promise<boolean>,
    pauseMilliseconds: number,
  ): Promise<void> {
    const args = [PROGRAM, '--namespace', release.namespace, ...words];
    const child = spawn(process.execPath, args, { cwd: folder, stdio: 'ignore' });
    await until(`the moment to interrupt ${words[0]}`, 180, isDue, undefined, pauseMilliseconds);
    expect(child.exitCode).toBeNull();
    child.kill('SIGKILL');
    await once(child, 'exit');
  }

  /** Kills an `apply` as soon as it has replaced the first member's pod. */
  async function interruptApply(file: string, ...flags: string[]): Promise<void> {
    const selector = '--selector=app.kubernetes.io/component=database';
    const readPods = () => release.kubectl(`get pods ${selector} -o jsonpath={..uid}`);
    const before = await readPods();
    const hasNewPod = async () => (await readPods()) !== before;
    await interrupt(['apply', file, '--yes', ...flags], hasNewPod, 300);
  }

  /** A test that builds on the ones before it. */
  function step(title: string, run: () => Promise<void>): void {
    test(title, async () => {
      if (hasFailed) throw new Error('an earlier step has failed');
      await run().catch(async (error) => {
        hasFailed = true;
        process.stderr.write(`${error.stack}\n${await release.diagnostics()}\n`);
        throw error;
      });
    }, 900_000);
  }

  beforeAll(async () => {
    const labels = { 'pod-security.kubernetes.io/enforce': 'restricted' };
    const metadata = { name: release.namespace, labels };
    await kubectl('create -f -', { apiVersion: 'v1', kind: 'Namespace', metadata });
    await admitThisMachine(release.namespace);
  }, 60_000);
  afterAll(async () => {
    rmSync(folder, { recursive: true });
    await release.delete();
  }, 60_000);
  return { release, folder, edit, variant, attempt, command, interrupt, interruptApply, step };
}
