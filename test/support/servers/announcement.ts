// For tests that attack failover.sh while it takes the shortcut after a crash.

import assert from 'node:assert/strict';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { describeReport } from '../load';
import { LOGGED } from '../logged';
import { expectRecovery } from './events';
import { until } from './poll';
import { fieldValue, type LocalRelease, type LocalReleaseProps } from './release';
import { amendFile, replicasOf } from './shortcut';
import { withRelease } from './with-release';

/** On a starved machine, the script may decline the shortcut, and never get to a step. */
const MAX_CRASHES = 6;

/** The script's calls of the CLI, in their order, as shell patterns. */
export const CALLS = {
  'check of the Sentinels': '*SENTINELS*',
  'check of the offsets': '*INFO*',
  'reservation of the epoch': '*,6379,0*',
  promotion: '*NO?ONE*',
  REPLICAOF: '*WAIT?99*',
  hello: '*,6379,[1-9]*',
};

export type Call = keyof typeof CALLS;

/** Each call of the CLI goes through `timeout`, so this reaches a script that already runs. */
const TIMEOUT = `#!/bin/sh
[ -e /etc/redis/intercept ] && grep -q failover.sh /proc/$PPID/cmdline || exec /usr/bin/timeout "$@"
input=$(cat)
. /etc/redis/intercept
echo "$input" | /usr/bin/timeout "$@"
`;

/** One crash of the master. */
export class Crash {
  readonly replicas: number[];
  private readonly sentinel;
  private readonly logStart: number;

  constructor(
    readonly release: LocalRelease,
    readonly master: number,
  ) {
    this.replicas = replicasOf(release, master);
    this.sentinel = release.pod(master).container('sentinel');
    this.logStart = this.sentinel.log.length;
    this.intercept('hello', 'echo sending a hello >> /proc/1/fd/2');
  }

  /** What the Sentinel and the scripts of its pod have logged in this crash. */
  get log(): string {
    return this.sentinel.log.slice(this.logStart);
  }

  get isAnnounced(): boolean {
    return this.log.includes('failover.sh: announced');
  }

  get hasSentHello(): boolean {
    return this.log.includes('sending a hello');
  }

  /** Whether the script has replaced the master without a failover by Sentinel. */
  get wasFirst(): boolean {
    return this.isAnnounced && !this.log.includes('+try-failover');
  }

  /** The replica that the script has promoted, and the other one. */
  async findPromoted(): Promise<[promoted: number, other: number]> {
    const isReplica = (ordinal: number) => this.replicas.includes(ordinal);
    const promoted = await until('a promotion', 60, async () =>
      (await this.release.masters()).find(isReplica),
    );
    return [promoted, this.replicas.filter((ordinal) => ordinal !== promoted)[0]];
  }

  /** Runs shell code before a call. There, `$4` is the host, and `exit` skips the call. */
  intercept(call: Call, code: string): void {
    const text = `case "$* $input" in ${CALLS[call]}) ${code} ;; esac`;
    amendFile(this.release, this.master, 'intercept', text);
  }

  /** Kills the master, and waits for the end of the script's work. */
  async run(): Promise<void> {
    await this.release.killRedis(this.master);
    await this.awaitScript();
  }

  /** Kills the master, and stops the script before a call. False if it never gets there. */
  async runUntil(call: Call): Promise<boolean> {
    const wait = 'until [ -e /etc/redis/resume ]; do sleep 0.05; done';
    this.intercept(call, `echo intercepted >> /proc/1/fd/2; ${wait}; echo resumed >> /proc/1/fd/2`);
    await this.release.killRedis(this.master);
    const isStopped = () => this.log.includes('intercepted');
    return until(call, 10, isStopped, undefined, 5).catch(() => false);
  }

  /** Call this only if `runUntil` returned true. */
  async resume(): Promise<void> {
    amendFile(this.release, this.master, 'resume', '');
    await until('the stopped call', 60, () => this.log.includes('resumed'), undefined, 5);
    await this.awaitScript();
  }

  async killScript(): Promise<void> {
    const { code } = await this.sentinel.exec(['pkill', '-KILL', '-f', 'failover.sh']);
    assert.equal(code, 0, 'failover.sh did not run');
  }

  private async awaitScript(): Promise<void> {
    const lastWords = new RegExp(
      [LOGGED.tookShortcut, LOGGED.orderedFailover, LOGGED.leftToElection].join('|'),
    );
    await until('the end of failover.sh', 60, () => lastWords.test(this.log), undefined, 5);
  }
}

/** Returns whether its fault has happened. Otherwise it is repeated. */
export type Attack = (crash: Crash) => Promise<boolean>;

/** Crashes the master of a new release. See `expectSafeCrash`. */
export function withCrash(
  attack: Attack,
  props: Partial<LocalReleaseProps> = {},
  engine = 'redis-8.2',
): Promise<void> {
  const programs = mkdtempSync(join(tmpdir(), 'intercept-'));
  writeFileSync(join(programs, 'timeout'), TIMEOUT, { mode: 0o755 });
  return withRelease(engine, { programs, ...props }, (release) => expectSafeCrash(release, attack));
}

/** It ends with one master, loses nothing that `WAIT` confirmed, and no epoch has two masters. */
export async function expectSafeCrash(release: LocalRelease, attack: Attack): Promise<void> {
  const outcomes: string[] = [];
  for (let count = 0; count < MAX_CRASHES; count++) {
    const crash = new Crash(release, await release.settled());
    let hasHappened = false;
    const report = await withOneMasterPerEpoch(release, () =>
      expectRecovery(release, async () => {
        hasHappened = await attack(crash);
      }),
    );
    const name = String(expect.getState().currentTestName);
    if (hasHappened) return void process.stderr.write(`figure: ${describeReport(name, report)}\n`);
    outcomes.push(...(crash.log.match(/^.*(failover\.sh:|\+promoted-slave).*/gm) ?? []));
    await release.forceStop(crash.master);
    release.start(crash.master);
  }
  assert.fail(`the fault happened in none of ${MAX_CRASHES} crashes:\n${outcomes.join('\n')}`);
}

/** The master that a Sentinel gives to clients, and its epoch. A pipeline reads both at once. */
function readView(release: LocalRelease, ordinal: number) {
  return release.askAt(release.network.address(ordinal), 26379, async (sentinel) => {
    await sentinel.ping();
    const commands = ['MASTER', 'GET-MASTER-ADDR-BY-NAME'].map((name) => [
      'call',
      'SENTINEL',
      name,
      release.masterName,
    ]);
    const replies = (await sentinel.pipeline(commands).exec()) ?? [];
    const [fields, [address]] = replies.map(([, reply]) => reply as string[]);
    return { epoch: fieldValue(fields, 'config-epoch'), address };
  });
}

async function withOneMasterPerEpoch<T>(release: LocalRelease, event: () => Promise<T>) {
  const masters = new Map<string, Set<string>>();
  let isWatching = true;
  const watch = async (ordinal: number) => {
    while (isWatching) {
      await sleep(200);
      const view = await readView(release, ordinal).catch(() => undefined);
      if (view) masters.set(view.epoch, new Set(masters.get(view.epoch)).add(view.address));
    }
  };
  const watchers = release.running.map(watch);
  try {
    return await event();
  } finally {
    isWatching = false;
    await Promise.all(watchers);
    assert(masters.size > 0, 'no Sentinel was read');
    for (const [epoch, addresses] of masters)
      assert.equal(addresses.size, 1, `epoch ${epoch} has the masters ${[...addresses]}`);
  }
}

/** Waits until a member's Sentinel names a master that is not one of these, and returns it. */
export function awaitMasterBesides(release: LocalRelease, observer: number, ...former: number[]) {
  return until('another master', 90, async () => {
    const named = await release.named(observer);
    return !former.includes(named) && named;
  });
}
