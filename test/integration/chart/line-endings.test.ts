// A copy of the chart in a user's own repository, after a checkout by Git for Windows.

import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { CHART, template } from '../../support/chart/helm';
import { runWith } from '../../support/run';

function checkOutWithCrlf({ keepsDotFiles }: { keepsDotFiles: boolean }): string {
  const folder = mkdtempSync(join(tmpdir(), 'crlf-'));
  const git = (words: string) => runWith(folder, {}, 'git', ...words.split(' '));
  cpSync(CHART, join(folder, 'own/chart'), { recursive: true });
  if (!keepsDotFiles) rmSync(join(folder, 'own/chart/.gitattributes'));
  git('init own');
  git('-C own add .');
  git('-C own -c user.name=a -c user.email=a commit --message=a');
  git('clone --config=core.autocrlf=true own windows');
  return join(folder, 'windows/chart');
}

test('the copy renders what the chart does', async () => {
  const chart = checkOutWithCrlf({ keepsDotFiles: true });
  expect(await template({}, { chart })).toEqual(await template({}));
});

test('a copy without .gitattributes names the cause', async () => {
  const chart = checkOutWithCrlf({ keepsDotFiles: false });
  expect((await template({}, { chart })).refusal).toContain('.gitattributes');
});
