import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { ImportedRelease } from '../../../cli/import';
import { rendersImport } from '../../support/chart/helm';
import { imported } from '../../support/import';
import { notRun } from '../../support/not-run';

// Values files from public repositories, which this one can't include. Their names tell the chart.
const folder = process.env.TEST_VALUES;
const CHARTS = {
  'redis-ha': /redis-ha/,
  'cloudpirates/valkey': /cp-valkey/,
  'cloudpirates/redis': /-cp-/,
  'bitnami/valkey': /valkey/,
  'bitnami/redis': /./,
};

function importRealFile(path: string): ImportedRelease {
  const text = readFileSync(path, 'utf8');
  const [chart] = Object.entries(CHARTS).find(([, pattern]) => pattern.test(basename(path))) ?? [];
  const [, at] = /^(redis|valkey|redis-ha):$/m.exec(text) ?? [];
  const isOwnKey = chart === 'redis-ha' && at === 'redis';
  return imported(text, { chart, at: isOwnKey ? undefined : at, namespace: 'shop' });
}

if (folder === undefined) notRun('real values files: set TEST_VALUES to their folder');
else
  test('three of four real values files render unedited', async () => {
    const names = readdirSync(folder).filter((name) => name.endsWith('.yaml'));
    const rendered: string[] = [];
    for (const name of names)
      if (await rendersImport(importRealFile(join(folder, name)))) rendered.push(name);
    expect(rendered.length / names.length).toBeGreaterThanOrEqual(3 / 4);
  }, 600_000);
