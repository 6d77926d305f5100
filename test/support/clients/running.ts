import { type ChildProcess, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { variables } from '../servers/kubelet';
import { until } from '../servers/poll';
import type { LocalWorkloads } from '../servers/workloads';
import type { ClientProgram } from './programs';

/** What a program has said. */
export class Running {
  readonly wrote: number[] = [];
  readonly did = new Set<number>();
  /** The jobs that ran more than once. */
  readonly repeated: number[] = [];
  /** When it wrote the last one, in ms. */
  private last = 0;
  /** The longest time between two, in ms. */
  longest = 0;
  errors = '';
  failure?: Error;
  private readonly processes: ChildProcess[];

  /** @param folder where the programs are installed */
  constructor(
    folder: string,
    readonly program: ClientProgram,
    env: Record<string, string>,
  ) {
    const { write, work = [] } = program;
    const start = ([command, ...args]: readonly string[]) => {
      const child = spawn(command, args, {
        cwd: folder,
        env: { ...process.env, ...env },
        detached: true,
        stdio: ['ignore', 'pipe', 'pipe'],
      });
      createInterface(child.stdout).on('line', (line) => this.read(line));
      createInterface(child.stderr).on('line', (line) => this.read(line));
      return child;
    };
    this.processes = [write, work].filter((command) => command.length > 0).map(start);
  }

  private read(line: string): void {
    const [, what, digits] = /\b(wrote|did) (\d+)/.exec(line) ?? [];
    if (what === undefined) this.errors += `${line}\n`;
    if (what === 'did' && this.did.has(Number(digits))) this.repeated.push(Number(digits));
    if (what === 'did') this.did.add(Number(digits));
    if (what !== 'wrote') return;
    const now = performance.now();
    if (this.last > 0) this.longest = Math.max(this.longest, now - this.last);
    this.last = now;
    this.wrote.push(Number(digits));
  }

  /** The writes that ended with an error, each of which skipped its number. */
  get failedWrites(): number {
    return (this.wrote.at(-1) ?? 0) - this.wrote.length;
  }

  /**
   * Waits until it has written some more. If it does not, the test of this program fails later, and
   * the others go on.
   */
  async writes(seconds = 60): Promise<void> {
    const before = this.wrote.length;
    const more = async () => this.wrote.length > before + 20;
    await until(`${this.program.name} writes`, seconds, more, () => this.errors.slice(-2000)).catch(
      (error) => {
        this.failure ??= error;
      },
    );
  }

  end(): void {
    for (const { pid } of this.processes) {
      try {
        if (pid !== undefined) process.kill(-pid, 'SIGKILL');
      } catch {} // it has ended
    }
  }
}

/** The values of a container's variables. `address` replaces the names of Services in them. */
export function resolveEnv(
  env: unknown[],
  release: LocalWorkloads,
  address: (text: string) => string,
): Record<string, string> {
  const values = Object.entries(variables('app', { env } as never, release.secretValues));
  return Object.fromEntries(values.map(([key, value]) => [key, address(value)]));
}

/** What users may not do, and have tried. A server that ends forgets it. */
export async function readDenials(release: LocalWorkloads, ...ports: number[]): Promise<string[]> {
  const logs = await Promise.all(
    release.running.flatMap((number) =>
      ports.map((port) =>
        release.askAt(release.network.address(number), port, (redis) => redis.call('ACL', 'LOG')),
      ),
    ),
  );
  return (logs.flat() as string[][]).map((entry) => {
    const field = (name: string) => entry[entry.indexOf(name) + 1];
    return `${field('username')}: ${field('reason')} ${field('object')}`;
  });
}
