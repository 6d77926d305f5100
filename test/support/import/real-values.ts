// Values files from public repositories, which this one can't include. Their names tell the chart.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const CHARTS = {
  'redis-ha': /redis-ha/,
  'cloudpirates/valkey': /cp-valkey/,
  'cloudpirates/redis': /-cp-/,
  'bitnami/valkey': /valkey/,
  'bitnami/redis': /./,
};

/** Each file in a folder, with its chart and, for a subchart, its section. */
export function findRealValues(folder: string | undefined) {
  if (folder === undefined) return [];
  return readdirSync(folder)
    .filter((name) => name.endsWith('.yaml'))
    .map((name) => {
      const text = readFileSync(join(folder, name), 'utf8');
      const [chart] = Object.entries(CHARTS).find(([, pattern]) => pattern.test(name)) ?? [];
      const [, at] = /^(redis|valkey|redis-ha):$/m.exec(text) ?? [];
      const isOwnKey = chart === 'redis-ha' && at === 'redis';
      return { text, chart, at: isOwnKey ? undefined : at };
    });
}
