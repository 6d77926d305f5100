// Finds or downloads a server, and runs a part with it in namespaces that need no root.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmdirSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { engineIn, type InstalledEngine, programFolder } from '../servers/engines';
import { type Result, runJest } from './jest';
import type { JestPart } from './parts';

const CACHE = join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'cdk8s-redis-ha');
const PACKAGE_MANAGERS = ['micromamba', 'mamba', 'conda', 'apt-get'];

const notTested = (reason: string): Result => ({
  passed: 0,
  failed: 0,
  notRun: [`no failover was tested: ${reason}`],
});

/** @param downloadSeconds for each package manager. Without a network, some wait for minutes */
export async function runFailover(part: JestPart, downloadSeconds: number): Promise<Result> {
  if (process.platform !== 'linux')
    return notTested('it needs Linux. Run npm test in a virtual machine or a privileged container');
  const newRoot = mkdtempSync(join(tmpdir(), 'sandbox-'));
  const user = process.getuid?.() === 0 ? [] : ['--user', '--map-root-user'];
  const sandbox = [...user, '--net', '--mount', 'sh', join(__dirname, 'sandbox.sh'), newRoot];
  try {
    const probe = spawnSync('unshare', [...sandbox, 'true'], { encoding: 'utf8' });
    if (probe.status !== 0)
      return notTested(
        `${probe.error?.message ?? probe.stderr.trim()}\n    It needs util-linux, iproute2 and ` +
          'the right to create namespaces: run it as root, or in a privileged container',
      );
    const server = findServer() ?? downloadServer(downloadSeconds);
    if (server === undefined)
      return notTested(
        `no server is in PATH, and none of ${PACKAGE_MANAGERS.join(', ')} could download one.\n` +
          '    Install Valkey, or Redis 7.0 or later, with its command-line client. On a slow\n' +
          '    network, npm test -- failover waits longer for the download',
      );
    const TEST_ENGINES = `${server.name}=${server.programs}`;
    return await runJest(part, ['unshare', ...sandbox], { TEST_ENGINES });
  } finally {
    rmdirSync(newRoot);
  }
}

function findServer(): InstalledEngine | undefined {
  const cached = PACKAGE_MANAGERS.map((manager) => join(CACHE, manager, 'server', 'bin'));
  return [...(process.env.PATH ?? '').split(delimiter), ...cached].map(engineIn).find(Boolean);
}

function downloadServer(seconds: number): InstalledEngine | undefined {
  for (const manager of PACKAGE_MANAGERS.filter(programFolder)) {
    const folder = join(CACHE, manager);
    console.log(`\nUnpacking a server into ${folder}`);
    const script = ['sh', join(__dirname, 'download-server.sh'), manager, folder];
    // Unlike the option of spawnSync, this also ends the script's children.
    const { stderr, signal } = spawnSync('timeout', ['--signal=KILL', `${seconds}`, ...script]);
    const server = findServer();
    if (server) return server;
    const reason = signal ? `Gave up after ${seconds} s.` : String(stderr).trim().slice(-300);
    console.log(`${manager} got no supported server. ${reason}`);
  }
  return undefined;
}
