// The CPU time and the memory that a command takes.

import { spawnSync } from 'node:child_process';

export interface Usage {
  /** User and system time. */
  readonly seconds: number;
  /** The peak resident size; undefined unless the command is Node.js. */
  readonly megabytes?: number;
}

const REPORT_MEMORY = `--require=${JSON.stringify(require.resolve('./report-memory.js'))}`;

function measureOnce(command: readonly string[], cwd: string): Usage {
  const script = 'TIMEFORMAT="seconds=%3U+%3S"; time "$@" > /dev/null';
  const env = { ...process.env, NODE_OPTIONS: REPORT_MEMORY };
  const options = { cwd, env, encoding: 'utf8', maxBuffer: 2 ** 28 } as const;
  const { status, stderr } = spawnSync('bash', ['-c', script, 'bash', ...command], options);
  if (status !== 0) throw new Error(`${command.join(' ')} ended with ${status}:\n${stderr}`);
  const [, user, system] = /seconds=([\d.]+)\+([\d.]+)/.exec(stderr) ?? [];
  const kilobytes = /kilobytes=(\d+)/.exec(stderr)?.[1];
  return {
    seconds: Number(user) + Number(system),
    megabytes: kilobytes === undefined ? undefined : Number(kilobytes) / 1024,
  };
}

/** The run with the median time. */
export function measure(command: readonly string[], cwd: string, runs: number): Usage {
  const usages = Array.from({ length: runs }, () => measureOnce(command, cwd));
  return usages.sort((a, b) => a.seconds - b.seconds)[Math.floor(runs / 2)];
}
