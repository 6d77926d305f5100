import { existsSync, mkdtempSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { until } from './poll';

const V1 = { root: '/sys/fs/cgroup/memory', limit: 'memory.limit_in_bytes' };
const V2 = { root: '/sys/fs/cgroup', limit: 'memory.max' };

/** Returns the folder of a new cgroup with a CPU limit. The caller removes it. */
export function createCpuCgroup(millicores: number): string {
  const isV1 = existsSync(V1.root);
  const folder = mkdtempSync(join(isV1 ? '/sys/fs/cgroup/cpu' : V2.root, 'redis-test-'));
  // In microseconds of each period of 100 ms.
  writeFileSync(join(folder, isV1 ? 'cpu.cfs_quota_us' : 'cpu.max'), String(millicores * 100));
  return folder;
}

/** Removes a cgroup once its last process has ended. */
export async function removeCgroup(folder: string): Promise<void> {
  await until('an empty cgroup', 20, () => {
    rmdirSync(folder);
    return true;
  });
}

/** A memory limit that the kernel enforces, as it does a container's. */
export class MemoryCgroup {
  readonly folder: string;

  constructor(bytes: number) {
    const { root, limit } = existsSync(V1.root) ? V1 : V2;
    this.folder = mkdtempSync(join(root, 'redis-test-'));
    writeFileSync(join(this.folder, limit), String(bytes));
    for (const swap of ['memory.swappiness', 'memory.swap.max'])
      if (existsSync(join(this.folder, swap))) writeFileSync(join(this.folder, swap), '0');
  }

  /** How many processes the kernel has killed for lack of memory. */
  get kills(): number {
    const file = existsSync(V1.root) ? 'memory.oom_control' : 'memory.events';
    return Number(/^oom_kill (\d+)/m.exec(readFileSync(join(this.folder, file), 'utf8'))?.[1]);
  }
}
