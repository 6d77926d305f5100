import { demandVersion, measurements, type Run, timelines } from '../../../faults/page';

const run = (engine: string, fault: string, stall: number, lost = 0): Run => ({
  version: 'abc',
  engine,
  fault,
  stall,
  lost,
  lostByOne: Math.min(lost, 1),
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
    engine: 'redis-8.6',
    fault: 'rest',
    millicores: 12.04,
    processes: 1.5,
  };
  const page = measurements([...runs, rest], 'a slow machine');
  expect(page).toContain(
    "| The master's Redis is killed | 1200 / 1250 / 1300 | 3 | 4 (1) | 1100 / 1100 / " +
      '1100 | 1 | 0 |',
  );
  expect(page).toContain("| The master's pod is deleted | not measured |");
  expect(page).toContain('| Redis 8.6 | 12.0 | 1.5 |');
});

test('fails when the results are of another version of lib/sentinel/scripts', () => {
  expect(() => demandVersion([run('redis-8.6', 'killed', 1200)], 'def')).toThrow(
    'at abc, which is now at def: delete the file',
  );
});

test('the plot gets the run with the median stall', () => {
  const runs = [900, 500, 700].map((stall) => ({
    ...run('redis-8.2', 'deleted', stall),
    timeline: [stall],
  }));
  expect(JSON.parse(timelines(runs))).toEqual([
    { engine: 'redis-8.2', fault: 'deleted', stall: 700, writesPer100Ms: [700] },
  ]);
});
