// Many guards act in a state that real servers pass through in a moment. So these tests run a whole
// rendered script against prepared replies and a clock that only `sleep` advances, and read its
// trace. The members' addresses are "self", "peer" and "third". A trace has these lines:
//
//   peer CONFIG SET ...        a command to Redis; "private" is the server of a Job
//   peer:26379 SENTINEL ...    a command to another port
//   peer connect               a connection without a command
//   server, sh FILE, sleep N   what the script started
//   exit N, file PATH          how it ended, and what is in /data, /backup and /run/redis
//
// It also has the script's output. Patterns match the start of a line, and * stands for any text.

import { isDeepStrictEqual } from 'node:util';
import { SCRIPTS } from '../../../tables/cli-scripts';
import { type Manifest, ofKind } from '../manifests';
import { notRun } from '../not-run';
import { isKnownCommand } from './commands';
import { type Files, type Outcome, runScript, whyUnavailable } from './run';
import { type ChangingReply, NOW, type Reply, type Scene } from './scene';

export { EMPTY, type Fields, HELD_BACK, master, replica, unlinked } from './info';
export { NOW, type Replies, type Reply, type Scene } from './scene';

export const WITH_DATA = `mkdir appendonlydir; touch -d @${NOW} lock appendonlydir/a.incr.aof appendonlydir/a.manifest`;

/** Stubs that add `sync` and `mv` to the trace. With `when('sync', null)`, a flush fails. */
export const TRACED_DISK = `sync() { reply "sync $*" > /dev/null; }
  mv() { record mv "$@"; command mv "$@"; }`;

/** What a broken script prints, such as `sh: 3: is_mastr: not found`. */
const SHELL_ERROR = /not found|parameter not set|unbound variable|syntax error|^sed: |^m?awk: /im;

const unavailable = whyUnavailable();
if (unavailable) notRun(unavailable);

/** A scene that differs in one reply. */
export function when(command: string, reply: Reply | ChangingReply): Scene {
  return { replies: { [command]: reply } };
}

/** The files of a release's ConfigMaps. */
export function filesOf(manifests: Manifest[]): Files {
  const configMaps = ofKind(manifests, 'ConfigMap');
  return Object.assign({}, ...configMaps.map(({ data }) => data));
}

/** A script that the command line sends to a pod. */
export function sentScript(name: keyof typeof SCRIPTS, prelude = ''): Files {
  return { [name]: `. /etc/redis/library.sh\n${prelude}\n${SCRIPTS[name]}` };
}

/** Defines tests of a script. Their scenes are changes to `base`. */
export function stage(files: Files, script: string, base: Scene) {
  function define(what: string, scene: Scene, check: (trace: string) => void): void {
    if (unavailable) return;
    test(`${script} ${what}`, async () => check(await play(files, script, base, scene)));
  }

  const tests = {
    /** The trace has these lines, in this order. */
    does(what: string, lines: string[], scene: Scene = {}) {
      define(what, scene, (trace) => expect(trace).toMatch(inOrder(lines)));
      return tests;
    },
    /** The trace does not have these lines in this order. Another test must show that it can. */
    never(what: string, lines: string[], scene: Scene = {}) {
      define(`never ${what}`, scene, (trace) => expect(trace).not.toMatch(inOrder(lines)));
      return tests;
    },
    /** The base scene leads to these lines, and each obstacle alone prevents that. */
    unless(what: string, lines: string[], obstacles: Record<string, Scene>) {
      tests.does(what, lines);
      for (const [obstacle, scene] of Object.entries(obstacles))
        define(`${what}, unless ${obstacle}`, scene, (trace) =>
          expect(trace).not.toMatch(inOrder(lines)),
        );
      return tests;
    },
  };
  return tests;
}

/**
 * Runs a script in the base scene with some changes, and returns its trace.
 *
 * @throws if the run proves nothing, because the script broke or never met the changed replies
 */
export async function play(files: Files, script: string, base: Scene, changes: Scene) {
  const outcome = await runScript(files, script, {
    ...base,
    ...changes,
    // The first spread puts the changed patterns first, and the last makes their replies win.
    replies: { ...changes.replies, ...base.replies, ...changes.replies },
    env: { ...base.env, ...changes.env },
  });
  const problem = findProblem(outcome, changedPatterns(base, changes));
  if (problem) throw new Error(`${script} ${problem}. Its trace:\n${outcome.trace}`);
  return outcome.trace;
}

function changedPatterns({ replies: base = {} }: Scene, { replies = {} }: Scene): string[] {
  return Object.keys(replies).filter((key) => !isDeepStrictEqual(replies[key], base[key]));
}

function findProblem(outcome: Outcome, changed: string[]): string | undefined {
  // A script that breaks would pass for one that refuses.
  if (SHELL_ERROR.test(outcome.trace)) return 'has a shell error';

  const unknown = outcome.commands.find((command) => !isKnownCommand(command));
  if (unknown) return `sent a command that is not known to stage/commands.ts: ${unknown}`;

  const gotChangedReply = changed.some((pattern) => outcome.usedReplies.includes(pattern));
  if (changed.length === 0 || gotChangedReply) return undefined;
  const patterns = changed.join('" or "');
  return (
    `never got this test's reply to "${patterns}". Either it no longer asks, ` +
    'or the pattern no longer matches its command'
  );
}

function inOrder(lines: string[]): RegExp {
  const patterns = lines.map((line) => `^${line.replaceAll('*', '.*')}`);
  return new RegExp(patterns.join('[^]*'), 'm');
}
