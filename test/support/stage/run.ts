// Runs a script as an ordinary process, which needs neither root nor namespaces. The container's
// paths are moved into a temporary folder. Nothing else in the script's text changes.

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { NEEDS_LINUX } from '../not-run';
import type { Scene } from './scene';
import { writeStubs } from './stubs';

export type Files = Record<string, string>;

export interface Outcome {
  readonly trace: string;
  /** What the script sent to servers, without the addresses. */
  readonly commands: string[];
  /** The patterns of the replies that it got. */
  readonly usedReplies: string[];
}

const FOLDERS = ['/etc/redis', '/data', '/backup', '/run/redis/shared'];

/** Matches the start of `/data/lock` or `/run/tls`, but nothing in `/var/run` or `s/@/backup.x/`. */
const CONTAINER_PATH = /(?<![\w.}])\/(etc\/redis|data|backup|run)(?![\w.-])/g;

/** Where a preStop hook logs. */
const CONTAINER_LOG = '/proc/1/fd/2';

/** Only tells a hang from a slow machine. */
const TIMEOUT_MILLISECONDS = 120_000;

/** Why scripts cannot run here, if this machine's programs differ from those in the images. */
export function whyUnavailable(): string | undefined {
  const probe = 'command -v flock && command -v sha256sum && date -d @0 && stat -c %a /';
  if (spawnSync('sh', ['-c', probe]).status === 0) return undefined;
  if (process.platform !== 'linux') return NEEDS_LINUX;
  return 'the tests of the scripts lack programs. Install util-linux and coreutils';
}

export async function runScript(files: Files, script: string, scene: Scene): Promise<Outcome> {
  const root = mkdtempSync(join(tmpdir(), 'stage-'));
  const read = (path: string) => readFileSync(root + path, 'utf8').replaceAll(root, '');
  try {
    // The scripts do not quote their fixed paths, and they delete files.
    if (/[^\w./-]/.test(root)) throw new Error(`set TMPDIR to a path of plain words (got ${root})`);
    writeContainer(root, files, scene);
    await runShell(relocate(root, commandsFor(script, scene)), environmentFor(root, scene));
    return {
      trace: read('/run/trace'),
      commands: read('/run/commands').split('\0').filter(Boolean),
      usedReplies: read('/run/used').split('\n').filter(Boolean),
    };
  } finally {
    rmSync(root, { recursive: true, maxRetries: 3 });
  }
}

function relocate(root: string, text: string): string {
  return text.replaceAll(CONTAINER_LOG, '/run/trace').replace(CONTAINER_PATH, `${root}$&`);
}

function writeContainer(root: string, files: Files, scene: Scene): void {
  const write = (path: string, text = '') => writeFileSync(root + path, relocate(root, text));
  const library = [files['library.sh'], writeStubs(scene.replies ?? {}), scene.stubs].join('\n');
  for (const folder of FOLDERS) mkdirSync(root + folder, { recursive: true });
  for (const [name, text] of Object.entries({ ...files, 'library.sh': library }))
    write(`/etc/redis/${name}`, text);
  write('/run/input', scene.input);
  write('/run/sleeps', '0\n');
  write('/run/commands');
  write('/run/used');
}

function commandsFor(script: string, { before = '', args = '', finally: last = '' }: Scene) {
  return `set -e
    cd /data
    ${before}
    set +e
    exec >> /run/trace 2>&1
    sh /etc/redis/${script} ${args} < /run/input
    echo exit $?
    ${last}
    printf 'file %s\\n' /data/* /backup/* /run/redis/* /run/redis/shared/*`;
}

function environmentFor(root: string, { env = {}, sleeps = 12 }: Scene): NodeJS.ProcessEnv {
  const relocated = Object.entries(env).map(([name, value]) => [name, relocate(root, value)]);
  return {
    PATH: process.env.PATH,
    POD_NAME: 'redis-0',
    MEMBERS: 'self peer third',
    SLEEPS: String(sleeps),
    ...Object.fromEntries(relocated),
  };
}

/** Runs commands in a process group, and then kills whatever they left in the background. */
async function runShell(commands: string, env: NodeJS.ProcessEnv): Promise<void> {
  const shell = spawn('sh', ['-c', commands], {
    env,
    detached: true,
    stdio: ['ignore', 'ignore', 'inherit'],
    timeout: TIMEOUT_MILLISECONDS,
    killSignal: 'SIGKILL',
  });
  const [code, signal] = await once(shell, 'exit');
  try {
    process.kill(-Number(shell.pid), 'SIGKILL');
  } catch {} // nothing was left
  if (signal) throw new Error('the script hangs');
  if (code !== 0) throw new Error('the commands in `before` failed');
}
