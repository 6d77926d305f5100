import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { textFile } from '../../../lib/core';
import type { Json } from '..';
import { writeFiles } from './kubelet';

// Many guards act in a state that real servers pass through in a moment. So these tests run a whole
// rendered script against prepared replies and a clock that only `sleep` advances, and read its
// trace. The members' addresses are "self", "peer" and "third". A trace has these lines:
//
//   peer CONFIG SET ...        a command to Redis; "private" is the server of a Job
//   peer:26379 SENTINEL ...    a command to another port
//   server, sh FILE, sleep N   what the script started
//   exit N, file PATH          how it ended, and what is in /data, /backup and /run/redis
//
// It also has the script's output. Patterns match the start of a line, and * stands for any text.

type Fields = Record<string, string | number>;

/** `null` is a timeout. */
type Reply = string | null | { first: Reply; after: string; later: Reply };

export interface Scene {
  /** By the pattern of the command. The first match counts. @default - OK */
  readonly replies?: Record<string, Reply>;
  /** Shell commands that run first, in /data. */
  readonly before?: string;
  /** Shell commands that run last, and may add to the trace. */
  readonly finally?: string;
  /** Shell code to add to library.sh. */
  readonly stubs?: string;
  readonly env?: Record<string, string>;
  readonly args?: string;
  readonly input?: string;
  /** The script is killed if it sleeps more often. Each time takes ten seconds. @default 12 */
  readonly sleeps?: number;
}

/** The time at which each script starts. */
export const NOW = 1_000_000;

const SERVER = {
  run_id: 'abc',
  loading: 0,
  used_memory: 1000,
  mem_not_counted_for_evict: 0,
  maxmemory: 100_000,
  lazyfree_pending_objects: 0,
  aof_enabled: 1,
  aof_rewrite_in_progress: 0,
  aof_rewrite_scheduled: 0,
  aof_last_bgrewrite_status: 'ok',
  rdb_bgsave_in_progress: 0,
  unexpected_error_replies: 0,
  connected_slaves: 1,
  master_failover_state: 'no-failover',
  master_replid: 'ours',
  master_replid2: 'none',
  master_repl_offset: 100,
  second_repl_offset: -1,
  db0: 'keys=5,expires=0',
};
const REPLICA = {
  ...SERVER,
  role: 'slave',
  master_host: 'self',
  master_link_status: 'up',
  slave_repl_offset: 100,
  slave_priority: 100,
  replica_announced: 1,
};

const info =
  <Defaults extends Fields>(defaults: Defaults) =>
  (changes: Partial<Defaults> = {}) =>
    Object.entries({ ...defaults, ...changes })
      .flatMap(([name, value]) => (value === undefined ? [] : `${name}:${value}\r`))
      .join('\n');

// Replies to INFO. guards.test.ts checks that real servers have these fields.
export const master = info({ ...SERVER, role: 'master', slave0: 'ip=peer,port=6379,state=online' });
export const replica = info(REPLICA);
export const unlinked = info({
  ...REPLICA,
  master_link_status: 'down',
  master_link_down_since_seconds: 0,
});
export const HELD_BACK = { slave_priority: 0, replica_announced: 0 };
export const EMPTY = { db0: undefined };

export const WITH_DATA = `mkdir appendonlydir; touch -d @${NOW} appendonlydir/a.incr.aof`;

/** A scene that differs in one reply. */
export const when = (command: string, reply: Reply): Scene => ({ replies: { [command]: reply } });

/** The files of a release's ConfigMaps. */
export const filesOf = (manifests: Json[]): Record<string, string> =>
  Object.assign({}, ...manifests.map(({ kind, data }) => kind === 'ConfigMap' && data));

/** A script that the command line sends to a pod. */
export const sentScript = (folder: string, name: string, prelude = '') => ({
  [name]: `. /etc/redis/library.sh\n${prelude}\n${textFile(folder, name)}`,
});

/** Defines tests of a script. Their scenes are changes to `base`. */
export function stage(files: Record<string, string>, script: string, base: Scene) {
  const trace = (scene: Scene) => {
    const replies = { ...scene.replies, ...base.replies, ...scene.replies };
    return run(files, script, { ...base, ...scene, replies, env: { ...base.env, ...scene.env } });
  };
  const tests = {
    /** The trace has these lines, in this order. */
    does(what: string, lines: string[], scene: Scene = {}) {
      test(`${script} ${what}`, () => expect(trace(scene)).toMatch(inOrder(lines)));
      return tests;
    },
    /** The base scene leads to these lines, and each obstacle alone prevents that. */
    unless(what: string, lines: string[], obstacles: Record<string, Scene>) {
      tests.does(what, lines);
      for (const [obstacle, scene] of Object.entries(obstacles))
        test(`${script} ${what}, unless ${obstacle}`, () =>
          expect(trace(scene)).not.toMatch(inOrder(lines)));
      return tests;
    },
  };
  return tests;
}

const inOrder = (lines: string[]) =>
  new RegExp(lines.map((line) => `^${line.replaceAll('*', '.*')}`).join('[^]*'), 'm');

const STUBS = `
CLI=cli SERVER=server
record() { printf '%s\\n' "$*" >> /run/trace; }
server() { record server; }
sh() { record sh "$@"; }
kill() { wait; }
timeout() { shift; "$@"; }
now() { local count; read -r count < /run/sleeps; echo $((${NOW} + 10 * count)); }
sleep() {
  local count
  record sleep "$1"
  read -r count < /run/sleeps
  echo $((count + 1)) > /run/sleeps
  [ "$count" -lt "$SLEEPS" ] || { command kill -9 $$; exit; }
}
cli() {
  local host=self port='' line
  while true; do
    case \${1-} in
      -h) [ "$2" = 127.0.0.1 ] || host=$2; shift ;;
      -p) [ "$2" = 6379 ] || port=:$2; shift ;;
      -s) host=private; shift ;;
      --user | -D) shift ;;
      -X) cat > /dev/null; shift ;;
      -x) cat > /dev/null ;;
      *) break ;;
    esac
    shift
  done
  [ $# = 0 ] || { reply "$host$port $*"; return; }
  while read -r line; do reply "$host$port $line" || return; done
}`;

function printReply(reply: Reply): string {
  if (reply === null) return 'return 124';
  if (typeof reply === 'string') return `echo '${reply}'`;
  const [first, later] = [reply.first, reply.later].map(printReply);
  return `if grep -q '^${reply.after}' /run/trace; then ${later}; else ${first}; fi`;
}

function run(files: Record<string, string>, script: string, scene: Scene): string {
  const cases = Object.entries(scene.replies ?? {}).map(
    ([command, reply]) => `'${command.replaceAll('*', "'*'")}'*) ${printReply(reply)} ;;\n`,
  );
  const reply = `reply() { record "$1"; case $1 in ${cases.join('')} *) echo OK ;; esac; }`;
  const library = [files['library.sh'], STUBS, reply, scene.stubs].join('\n');
  const folder = mkdtempSync(join(tmpdir(), 'stage-'));
  const mounts = ['/etc/redis', '/data', '/backup', '/run'];
  const commands = `set -e
    for path in ${mounts.join(' ')}; do mount -n --bind ${folder}$path $path; done
    cd /data
    ${scene.before ?? ''}
    set +e
    exec >> /run/trace 2>&1
    sh /etc/redis/${script} ${scene.args ?? ''} < /run/input
    echo exit $?
    ${scene.finally ?? ''}
    printf 'file %s\\n' /data/* /backup/* /run/redis/*`;
  const env = {
    PATH: process.env.PATH,
    POD_NAME: 'redis-0',
    MEMBERS: 'self peer third',
    SLEEPS: String(scene.sleeps ?? 12),
    ...scene.env,
  };
  try {
    for (const path of [...mounts, ...[...mounts, '/run/redis'].map((each) => folder + each)])
      mkdirSync(path, { recursive: true });
    writeFiles(`${folder}/etc/redis`, { ...files, 'library.sh': library });
    writeFiles(`${folder}/run`, { sleeps: '0\n', input: scene.input ?? '' });
    const apart = ['--mount', '--pid', '--fork', '--kill-child', '--mount-proc'];
    const options = { env, timeout: 120_000, killSignal: 'SIGKILL' } as const;
    execFileSync('unshare', [...apart, 'sh', '-c', commands], options);
    const trace = readFileSync(`${folder}/run/trace`, 'utf8');
    // A script that breaks would pass for one that refuses.
    expect(trace).not.toMatch(/not found|parameter not set|unbound variable|syntax error/i);
    return trace;
  } finally {
    rmSync(folder, { recursive: true });
  }
}
