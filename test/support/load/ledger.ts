/**
 * A time without any acknowledged write. Times are milliseconds since the epoch, from a clock that
 * is never set back.
 */
export interface Stall {
  readonly from: number;
  readonly to: number;
  readonly milliseconds: number;
  /** Whether it still lasted when the load was stopped. */
  readonly open: boolean;
}

export interface Acknowledged {
  readonly writer: number;
  readonly sequence: number;
  readonly time: number;
}

/** Milliseconds since the epoch that only grow, even if the machine's clock is set back. */
export function now(): number {
  return performance.timeOrigin + performance.now();
}

/**
 * The record of one run: the writes of each writer, and the times of their acknowledgements. It is
 * independent of Redis; keys are made from writer and sequence, so each of a million writes costs
 * two numbers.
 */
export class Ledger {
  private readonly sequences: number[][];
  private readonly times: number[][];
  private readonly kindsOfErrors = new Map<string, number>();
  private errorCount = 0;
  private startedAt: number;
  private stoppedAt?: number;

  constructor(
    readonly prefix: string,
    readonly writers: number,
    startedAt: number = now(),
  ) {
    this.startedAt = startedAt;
    this.sequences = Array.from({ length: writers }, () => []);
    this.times = Array.from({ length: writers }, () => []);
  }

  key(writer: number, sequence: number): string {
    return `${this.prefix}:${writer}:${sequence}`;
  }

  /** The keys of each writer's first so many writes, acknowledged or not, 500 at a time. */
  *batches(attempted: number): Generator<string[]> {
    for (let writer = 0; writer < this.writers; writer++) {
      for (let first = 0; first < attempted; first += 500) {
        const length = Math.min(500, attempted - first);
        yield Array.from({ length }, (_, index) => this.key(writer, first + index));
      }
    }
  }

  acknowledge(writer: number, sequence: number, time: number = now()): void {
    const sequences = this.sequences[writer];
    const last = sequences[sequences.length - 1];
    // One connection acknowledges in order; anything else means that a key was counted twice or
    // sent twice.
    if (last !== undefined && sequence <= last)
      throw new Error(`write ${sequence} of writer ${writer} was acknowledged after write ${last}`);
    sequences.push(sequence);
    this.times[writer].push(time);
  }

  recordError(error: unknown): void {
    this.errorCount += 1;
    const kind = errorKind(error);
    this.kindsOfErrors.set(kind, (this.kindsOfErrors.get(kind) ?? 0) + 1);
  }

  stop(time: number = now()): void {
    this.stoppedAt = time;
  }

  get started(): number {
    return this.startedAt;
  }

  get stopped(): number | undefined {
    return this.stoppedAt;
  }

  get acknowledged(): number {
    return this.sequences.reduce((sum, each) => sum + each.length, 0);
  }

  get errors(): number {
    return this.errorCount;
  }

  /** The number of errors of each kind. */
  get errorKinds(): Record<string, number> {
    return Object.fromEntries(this.kindsOfErrors);
  }

  lastAcknowledgement(writer?: number): number | undefined {
    const timesByWriter = writer === undefined ? this.times : [this.times[writer]];
    const last = timesByWriter
      .map((times) => times[times.length - 1])
      .filter((time) => time !== undefined);
    return last.length === 0 ? undefined : Math.max(...last);
  }

  /** The number of acknowledgements at or after a moment, of one writer or of all. */
  acknowledgedSince(time: number, writer?: number): number {
    const timesByWriter = writer === undefined ? this.times : [this.times[writer]];
    return timesByWriter.reduce(
      (sum, times) => sum + (times.length - firstNotBefore(times, time)),
      0,
    );
  }

  /** The number of acknowledgements in each interval, from the start of the run to its end. */
  timeline(milliseconds: number): number[] {
    const length = Math.floor(((this.stoppedAt ?? now()) - this.startedAt) / milliseconds);
    const since = (index: number) => this.acknowledgedSince(this.startedAt + index * milliseconds);
    return Array.from({ length }, (_, index) => since(index) - since(index + 1));
  }

  *writes(): Generator<Acknowledged> {
    for (let writer = 0; writer < this.writers; writer++) {
      for (let index = 0; index < this.sequences[writer].length; index++) {
        yield { writer, sequence: this.sequences[writer][index], time: this.times[writer][index] };
      }
    }
  }

  /**
   * Every stall of at least that length, in order of time. With a writer, only the stalls of that
   * writer. Time counts from the first acknowledgement, or from the start of the run if there was
   * none.
   */
  stalls(atLeastMilliseconds: number, writer?: number): Stall[] {
    const times = writer === undefined ? merged(this.times) : this.times[writer];
    const found: Stall[] = [];
    const add = (from: number, to: number, open: boolean) => {
      if (to - from >= atLeastMilliseconds) found.push({ from, to, milliseconds: to - from, open });
    };
    for (let index = 1; index < times.length; index++) add(times[index - 1], times[index], false);
    add(
      times.length === 0 ? this.startedAt : times[times.length - 1],
      this.stoppedAt ?? now(),
      true,
    );
    return found;
  }

  longestStall(writer?: number): Stall {
    const none: Stall = { from: this.startedAt, to: this.startedAt, milliseconds: 0, open: false };
    return this.stalls(0, writer).reduce(
      (longest, stall) => (stall.milliseconds > longest.milliseconds ? stall : longest),
      none,
    );
  }
}

/** All times in one ascending list; each writer's own list ascends already. */
function merged(lists: readonly number[][]): Float64Array {
  const all = new Float64Array(lists.reduce((sum, list) => sum + list.length, 0));
  let at = 0;
  for (const list of lists) {
    all.set(list, at);
    at += list.length;
  }
  return all.sort();
}

function firstNotBefore(times: readonly number[], time: number): number {
  let low = 0;
  let high = times.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (times[middle] < time) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** `READONLY`, `NOREPLICAS`, `ECONNREFUSED`, or the message of an error without such a code. */
function errorKind(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  if (error.name === 'MaxRetriesPerRequestError') return 'disconnected';
  const code = (error as NodeJS.ErrnoException).code;
  if (code !== undefined) return String(code);
  return /^([A-Z]{4,})\b/.exec(error.message)?.[1] ?? error.message.slice(0, 80);
}
