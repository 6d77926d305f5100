import { type Case, caseTitle, contains, SIMPLEST } from '../../support/matrix/cases';
import { runLifecycle } from '../../support/matrix/lifecycle';
import { unavailableChoices } from '../../support/matrix/setup';
import { notRun } from '../../support/not-run';

// Three cases with many options each. test/nightly/matrix runs every pair, also with shards.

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
    engine: 'redis-8.6',
    members: '1',
    persistence: 'both',
    backup: 'on',
    directives: 'durable',
    neighbour: 'same namespace',
  },
  {
    engine: 'valkey-9.1',
    auth: 'users',
    tls: 'mutual',
    proxy: 'on',
    metrics: 'sentinel',
    backup: 'on',
    restore: 'on',
    directives: 'tuned',
  },
];

const lacking = unavailableChoices();

for (const choices of SAMPLE.map((part) => ({ ...SIMPLEST, ...part }))) {
  const reason = lacking.find(({ part }) => contains(choices, part))?.reason;
  if (reason) notRun(`${caseTitle(choices)}: ${reason}`);
  else test(`${caseTitle(choices)}: passes its whole lifecycle`, () => runLifecycle(choices));
}
