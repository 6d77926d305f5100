import { type Case, caseTitle, contains, SIMPLEST } from '../../support/matrix/cases';
import { runLifecycle } from '../../support/matrix/lifecycle';
import { unavailableChoices } from '../../support/matrix/setup';
import { notRun } from '../../support/not-run';

// A fixed sample of the matrix, in which every engine and every choice that Sentinel accepts
// occurs. test/nightly/matrix runs every pair, also with shards.

const SAMPLE: Partial<Case>[] = [
  {
    engine: 'redis-8.2',
    persistence: 'both',
    metrics: 'redis',
    backup: 'on',
    renamed: 'dangerous',
    neighbour: 'same name',
  },
  {
    engine: 'redis-7.0',
    members: '5',
    image: 'alpine',
    auth: 'none',
    persistence: 'snapshots',
    directives: 'stock',
  },
  {
    engine: 'redis-8.6',
    members: '1',
    persistence: 'both',
    backup: 'on',
    directives: 'durable',
    neighbour: 'same namespace',
  },
  {
    engine: 'redis-8.0',
    auth: 'users',
    tls: 'mutual',
    proxy: 'on',
    metrics: 'sentinel',
    restore: 'on',
    directives: 'tuned',
  },
  {
    engine: 'valkey-8.1',
    storage: 'emptyDir',
    persistence: 'none',
    auth: 'discovery',
    renamed: 'dangerous',
  },
  { engine: 'valkey-9.1', tls: 'on', backup: 'on' },
];

const lacking = unavailableChoices();

// Three at a time. All at once, their pods and those of other test files starve two cores, until
// commands time out and Sentinels replace healthy masters.
describe.each([
  { half: 'first', sample: SAMPLE.slice(0, 3) },
  { half: 'second', sample: SAMPLE.slice(3) },
])('$half half', ({ sample }) => {
  for (const choices of sample.map((part) => ({ ...SIMPLEST, ...part }))) {
    const reason = lacking.find(({ part }) => contains(choices, part))?.reason;
    if (reason) notRun(`${caseTitle(choices)}: ${reason}`);
    else
      test.concurrent(`${caseTitle(choices)}: passes its whole lifecycle`, () =>
        runLifecycle(choices));
  }
});
