import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { run } from '../../../cli';
import { answer, cluster, type Faults } from '../../support/cli/cluster';
import { fakeKubectl } from '../../support/cli/kubectl';
import { inTerminal } from '../../support/cli/terminal';
import { Authority } from '../../support/servers/certificates';

const kubectl = (broken?: Faults) => fakeKubectl(cluster(broken));

test('a CA that expires before its certificate is a problem, another is not', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'authority-'));
  const files = new Authority(folder).sign({ name: 'redis', serial: 1, days: 365 });
  const other = new Authority(folder, 'other').certificate;
  rmSync(folder, { recursive: true });
  kubectl({ answers: [`${answer(0)}${files['tls.crt']}=== authorities\n${other}`] });
  expect((await run(['status'])).code).toBe(0);
  kubectl({
    answers: [`${answer(0)}${files['tls.crt']}=== authorities\n${other}${files['ca.crt']}`],
  });
  expect((await run(['status'])).output).toContain('the certificate or its CA expires on');
});

test.each([80, 120])('fits %d columns, and leaves nothing out', async (columns) => {
  const message = `0/3 nodes are available: ${'3 Insufficient memory. '.repeat(8)}`;
  const broken = {
    pods: { 2: { phase: 'Pending', conditions: [{ type: 'PodScheduled', message }] } },
  };
  const { screen } = await inTerminal(['status'], { kubectl: cluster(broken), columns });
  expect(screen.split('\n').filter((line) => line.length > columns)).toEqual([]);
  expect(screen).toMatch(/^Problems:.*Insufficient.*^cluster +prod$.*RESTARTS.*node-0 +north/ms);
});
