// What the failover of `npm test` needs: namespaces that take no root, and any real server.

import { spawnSync } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { engineIn, type InstalledEngine, programFolder } from '../servers/engines';

const CACHE = join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'cdk8s-redis-ha');
const PACKAGE_MANAGERS = ['micromamba', 'mamba', 'conda', 'apt-get'];

/** For each package manager. Without a network, some wait for minutes. */
const DOWNLOAD_SECONDS = process.env.CI ? 600 : 45;

export type Setup =
  /** `sandbox` holds the arguments of `unshare` that precede a command. */
  | { readonly state: 'ready'; readonly sandbox: string[]; readonly server: InstalledEngine }
  | { readonly state: 'unavailable'; readonly reason: string };

export function setUpFailover(): Setup {
  if (process.platform !== 'linux') {
    const reason = 'it needs Linux. Run npm test in a virtual machine or a privileged container';
    return { state: 'unavailable', reason };
  }
  const sandbox = sandboxArguments();
  const probe = spawnSync('unshare', [...sandbox, 'true'], { encoding: 'utf8' });
  if (probe.status !== 0) {
    const failure = probe.error?.message ?? probe.stderr.trim();
    const reason =
      `${failure}. It needs util-linux, iproute2 and the right to create namespaces: ` +
      'run it as root, or in a privileged container';
    return { state: 'unavailable', reason };
  }
  const server = findServer() ?? downloadServer();
  if (server === undefined) {
    const reason =
      `no server is in PATH, and none of ${PACKAGE_MANAGERS.join(', ')} could download one. ` +
      'Install Valkey, or Redis 7.0 or later, with its command-line client. On a slow network, ' +
      'CI=true npm test waits longer for the download';
    return { state: 'unavailable', reason };
  }
  return { state: 'ready', sandbox, server };
}

function sandboxArguments(): string[] {
  const newRoot = mkdtempSync(join(tmpdir(), 'sandbox-'));
  const user = process.getuid?.() === 0 ? [] : ['--user', '--map-root-user'];
  return [...user, '--net', '--mount', 'sh', join(__dirname, 'sandbox.sh'), newRoot];
}

function findServer(): InstalledEngine | undefined {
  const cached = PACKAGE_MANAGERS.map((manager) => join(CACHE, manager, 'server', 'bin'));
  return [...(process.env.PATH ?? '').split(delimiter), ...cached].map(engineIn).find(Boolean);
}

function downloadServer(): InstalledEngine | undefined {
  for (const manager of PACKAGE_MANAGERS.filter(programFolder)) {
    const folder = join(CACHE, manager);
    process.stderr.write(`Unpacking a server into ${folder}\n`);
    const script = ['sh', join(__dirname, 'download-server.sh'), manager, folder];
    // Unlike the option of spawnSync, this also ends the script's children.
    const limit = ['--signal=KILL', String(DOWNLOAD_SECONDS)];
    const { stderr, signal } = spawnSync('timeout', [...limit, ...script], { encoding: 'utf8' });
    const server = findServer();
    if (server) return server;
    const reason = signal ? `Gave up after ${DOWNLOAD_SECONDS} s.` : stderr.trim().slice(-300);
    process.stderr.write(`${manager} got no supported server. ${reason}\n`);
  }
  return undefined;
}
