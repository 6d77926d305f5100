// What the failover of `npm test` needs: namespaces that take no root, and any real server.

import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { NEEDS_LINUX } from '../not-run';
import { engineIn, type InstalledEngine, programFolder } from '../servers/engines';

const CACHE = join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'cdk8s-redis-ha');
const PACKAGE_MANAGERS = ['micromamba', 'mamba', 'conda', 'apt-get'];

/** For each package manager. Without a network, some wait for minutes. */
const DOWNLOAD_SECONDS = process.env.TEST_STRICT ? 600 : 45;

/** Ubuntu 24.04 sets it to 1. */
const APPARMOR_SETTING = '/proc/sys/kernel/apparmor_restrict_unprivileged_userns';
/** Docker and Podman create these files. */
const CONTAINER_MARKERS = ['/.dockerenv', '/run/.containerenv'];

const isRoot = process.getuid?.() === 0;

export type Setup =
  /** `sandbox` holds the arguments of `unshare` that precede a command. */
  | { readonly state: 'ready'; readonly sandbox: string[]; readonly server: InstalledEngine }
  | { readonly state: 'unavailable'; readonly reason: string };

export function setUpFailover(): Setup {
  if (process.platform !== 'linux') return { state: 'unavailable', reason: NEEDS_LINUX };
  if (!hasNamespacePrograms()) {
    const reason =
      'the failover needs unshare, setpriv and ip. Install util-linux and iproute2; ' +
      'a container also needs docker run --privileged';
    return { state: 'unavailable', reason };
  }
  const sandbox = sandboxArguments();
  const probe = spawnSync('unshare', [...sandbox, 'true'], { encoding: 'utf8' });
  if (probe.status !== 0) {
    const [failure] = probe.stderr.split('\n');
    const reason = `the failover needs Linux namespaces (${failure}). ${adviseOnNamespaces()}`;
    return { state: 'unavailable', reason };
  }
  const server = findServer() ?? downloadServer();
  if (server === undefined) {
    const reason =
      `the failover needs a server, and none of ${PACKAGE_MANAGERS.join(', ')} could download ` +
      'one. Install Valkey, or Redis 7.0 or later, with its command-line client. On a slow ' +
      'network, TEST_STRICT=1 npm test waits longer for the download';
    return { state: 'unavailable', reason };
  }
  return { state: 'ready', sandbox, server };
}

function hasNamespacePrograms(): boolean {
  const probe = 'command -v unshare && command -v setpriv && PATH=$PATH:/usr/sbin:/sbin ip -V';
  return spawnSync('sh', ['-c', probe]).status === 0;
}

function adviseOnNamespaces(): string {
  // Root is denied namespaces only in a container.
  const isContainer = isRoot || CONTAINER_MARKERS.some(existsSync);
  if (isContainer) return `Start the container with --privileged${isRoot ? '' : ' --user root'}`;
  const isRestrictedByAppArmor =
    existsSync(APPARMOR_SETTING) && readFileSync(APPARMOR_SETTING, 'utf8').trim() === '1';
  if (isRestrictedByAppArmor)
    return 'Allow them with: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0';
  return 'Allow user namespaces, or run it as root';
}

function sandboxArguments(): string[] {
  const newRoot = mkdtempSync(join(tmpdir(), 'sandbox-'));
  const user = isRoot ? [] : ['--user', '--map-root-user'];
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
