import { renderPage } from '../../../faults/page';
import { demandSetup, type Run, updateResults } from '../../../faults/results';

const run = (engine: string, fault: string, stall: number, lost = 0): Run => ({
  version: 'abc',
  cluster: 'a slow machine',
  engine,
  fault,
  stall,
  lost,
});

test('the table has the stalls and the lost writes of each event, side by side', () => {
  const runs = [
    run('redis-8.6', 'killed', 1200, 1),
    run('redis-8.6', 'killed', 1300, 3),
    run('redis-8.6', 'killed', 1250),
    run('valkey-9.1', 'killed', 1100),
  ];
  const rest = {
    version: 'abc',
    cluster: 'a slow machine',
    engine: 'redis-8.6',
    fault: 'rest',
    millicores: 12.04,
    processes: 1.5,
  };
  const page = renderPage(updateResults([], [...runs, rest]), []);
  expect(page).toContain(
    "| The master's Redis is killed | 1200/1250/1300 |  | 4 |  | 1100/1100/1100 |  | 0 |  |",
  );
  expect(page).toContain("| The master's pod is deleted | not measured |");
  expect(page).toContain('| Redis 8.6 | 12.0 | 1.5 |');
});

test.each([
  [[300, 100, 200], '100/200/300'],
  [[undefined, undefined, undefined], 'kept'],
  [[undefined, 100, 300], '100/200/300; kept in 1'],
])('the times until a new master %j are shown as %s', (times, cell) => {
  const runs = times.map((newMaster) => ({
    ...run('redis-8.6', 'unplugged', 2000),
    newMaster,
    kept: newMaster === undefined ? 1 : 0,
    noReplicas: 2,
  }));
  expect(renderPage(updateResults([], runs), [])).toContain(`| 2000/2000/2000 | ${cell} | 0 | 6 |`);
});

test.each([{ version: 'def' }, { cluster: 'a fast machine' }])(
  'refuses to add runs of %j',
  (other) => {
    const earlier = run('redis-8.6', 'killed', 1200);
    expect(() => demandSetup([earlier], earlier)).not.toThrow();
    expect(() => demandSetup([earlier], { ...earlier, ...other })).toThrow('delete the file');
  },
);

test('the plot gets the run with the median stall', () => {
  const runs = [900, 500, 700].map((stall) => ({
    ...run('redis-8.2', 'deleted', stall),
    timeline: [stall],
  }));
  expect(updateResults([], runs)).toMatchObject([
    { engine: 'redis-8.2', fault: 'deleted', stall: 700, writesPer100Ms: [700] },
  ]);
});

test('each client library has a row of its own, with its defaults beside our advice', () => {
  const runs = [
    { ...run('redis-8.2', 'defaults', 90), client: 'redis-py', errors: 1 },
    { ...run('redis-8.2', 'defaults', 110), client: 'redis-py', errors: 1 },
    { ...run('redis-8.2', 'defaults', 300), client: 'ioredis', errors: 0 },
    { ...run('redis-8.2', 'advice', 120), client: 'ioredis', errors: 0 },
  ];
  const page = renderPage(updateResults([], runs), []);
  expect(page).toContain('| redis-py | 90/100/110 | 0 | 2 | not measured |');
  expect(page).toContain('| ioredis | 300/300/300 | 0 | 0 | 120/120/120 | 0 | 0 |');
});

test('replaces only the rows that were measured again, and names every machine', () => {
  const setup = { engine: 'redis-8.8', cluster: 'three nodes', version: 'old', stall: 100 };
  const earlier = ['deleted', 'killed', 'forced'].map((fault) => ({ ...setup, fault }));
  const again = { ...setup, fault: 'killed', cluster: 'one node', stall: 500 };
  const results = updateResults(updateResults([], earlier), [again]);
  expect(results.map(({ stall }) => stall)).toEqual([100, 500, 100]);
  expect(renderPage(results, [])).toMatch(/three nodes.*one node/);
});
