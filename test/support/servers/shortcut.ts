// For tests of the shortcut, by which a stopping master promotes a replica itself.

import assert from 'node:assert/strict';
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { field } from '../load';
import { LOGGED } from '../logged';
import { expectHandover } from './events';
import { until } from './poll';
import type { LocalRelease } from './release';

/** On a starved machine, a reply can be late, and the hook then rightly declines the shortcut. */
export const MAX_STOPS = 5;

export const TOOK_SHORTCUT = LOGGED.tookShortcut;

/** Adds to a file in /etc/redis of a pod that runs. The next pod has the rendered file again. */
export function amendFile(release: LocalRelease, ordinal: number, name: string, text: string) {
  const pod = release.pod(ordinal);
  const mounts = pod.container('redis').manifest.volumeMounts;
  const scripts = mounts?.find(({ mountPath }) => mountPath === '/etc/redis');
  assert(scripts, 'the container has no scripts');
  appendFileSync(join(pod.volume(scripts.name), name), `${text}\n`);
}

/** The hooks of the pods that run now will leave the failover to failover.sh. */
export function disableShortcut(release: LocalRelease): void {
  const declines = 'take_shortcut() { false; }';
  for (const ordinal of release.running) amendFile(release, ordinal, 'promotion.sh', declines);
}

/**
 * Makes a pod's preStop hook run shell code before each call of the CLI. There, `$1` is the host,
 * `$input` has the commands of a call that sends several, `$$` is the hook, and `return` skips the
 * call.
 */
export function interceptHook(release: LocalRelease, ordinal: number, code: string): void {
  const wrapper = `redis() {
    local input=''
    case $* in "$1" | "$1 -p 6379" | "$1 -p 26379") input=$(cat) ;; esac
    ${code}
    printf '%s\\n' "$input" | (. /etc/redis/library.sh && redis "$@")
  }`;
  amendFile(release, ordinal, 'promotion.sh', wrapper);
}

/** Repeats a scenario that stops the master, until the hook gets far enough to log this text. */
export async function repeatUntilLogged(
  release: LocalRelease,
  text: string,
  scenario: (master: number) => Promise<unknown>,
): Promise<void> {
  const reasons: string[] = [];
  for (let count = 0; count < MAX_STOPS; count++) {
    const master = await release.settled();
    const container = release.pod(master).container('redis');
    await scenario(master);
    const { log } = container;
    if (log.includes(text)) return;
    reasons.push(...(log.match(new RegExp(`${LOGGED.leftToSentinel}.*`, 'g')) ?? []));
  }
  assert.fail(`none of ${MAX_STOPS} stops logged "${text}":\n${reasons.join('\n')}`);
}

/**
 * One of a few planned stops takes the shortcut, and none loses a write.
 *
 * @param prepare runs before each stop
 */
export async function expectShortcut(
  release: LocalRelease,
  prepare?: (master: number) => unknown,
): Promise<void> {
  await repeatUntilLogged(release, TOOK_SHORTCUT, () =>
    expectHandover(release, async (master) => {
      await prepare?.(master);
      await stopAndInspect(release, master);
      release.start(master);
    }),
  );
}

/** The members besides the master. With equal priorities, the shortcut promotes the first. */
export function replicasOf(release: LocalRelease, master: number): number[] {
  return release.running.filter((ordinal) => ordinal !== master);
}

/** Stops the master. If its log claims the shortcut, checks its effects. */
async function stopAndInspect(release: LocalRelease, master: number): Promise<void> {
  const container = release.pod(master).container('redis');
  const replicas = replicasOf(release, master);
  const { failovers } = release;
  const fullSyncs = await countFullSyncs(release, replicas);
  const readers = await Promise.all(replicas.map((ordinal) => connectReader(release, ordinal)));
  await release.stop(master);
  const { log } = container;
  if (!log.includes(TOOK_SHORTCUT)) return;

  // Before the old master is back, because that always needs a full sync.
  const successor = await release.settled();
  assert(log.includes(`promoted ${release.network.address(successor)}\n`), 'another is master');
  assert.equal(release.failovers, failovers, 'a Sentinel ran a failover too');
  assert.equal(await countFullSyncs(release, replicas), fullSyncs, 'a replica needed a full sync');
  const reader = readers[replicas.indexOf(successor)];
  await until("the end of the successor's reader", 60, () => reader.isClosed());
}

async function countFullSyncs(release: LocalRelease, ordinals: number[]): Promise<number> {
  let count = 0;
  for (const ordinal of ordinals) {
    const stats = await until('INFO', 60, () => release.ask(ordinal, (redis) => redis.info()));
    count += Number(field(stats, 'sync_full'));
  }
  return count;
}

/** An idle connection, which lasts until the server closes it or the release ends. */
function connectReader(release: LocalRelease, ordinal: number) {
  return until('a reader', 60, () =>
    release.ask(ordinal, async (redis) => {
      const reader = redis.duplicate().on('error', () => undefined);
      await reader.ping();
      reader.stream.unref();
      return { isClosed: () => reader.status === 'end' };
    }),
  );
}
