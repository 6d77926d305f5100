import { rendersImport } from '../../support/chart/helm';
import { imported } from '../../support/import';
import { findRealValues } from '../../support/import/real-values';
import { notRun } from '../../support/not-run';

const folder = process.env.TEST_VALUES;

if (folder === undefined) notRun('real values files: set TEST_VALUES to their folder');
else
  test('three of four real values files render unedited', async () => {
    const files = findRealValues(folder);
    let rendered = 0;
    for (const { text, chart, at } of files)
      if (await rendersImport(imported(text, { chart, at, namespace: 'shop' }))) rendered += 1;
    expect(rendered / files.length).toBeGreaterThanOrEqual(3 / 4);
  }, 600_000);
