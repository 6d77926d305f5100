import { COMMANDS, outcome, repeated } from '../../../support/cli/any-input';

const BROKEN = {
  'a merge of a number': '<<: 5',
  'a list that contains itself': 'pod: { sidecars: &a [*a] }',
  'a map that contains itself': 'labels: &a { x: *a }',
  'a merge of itself': '&a { <<: *a }',
  'an alias without an anchor': 'name: *nope',
  'an alias bomb': `l0: &l0 [x]\n${repeated(30, (n) => `l${n + 1}: &l${n + 1} [*l${n}, *l${n}]`)}`,
  'a binary tag': 'labels: !!binary aGk=',
  'thousands of levels': '['.repeat(20_000),
};

describe.each(Object.entries(COMMANDS))('%s', (_, args) => {
  test.each(Object.entries(BROKEN))('refuses %s at its position', async (_, text) => {
    expect(await outcome(args, text)).toEqual({
      stderr: expect.stringMatching(/:\d+:\d+: /),
      code: 1,
    });
  });
});

test('synth refuses two releases that have an object of one name', async () => {
  expect(await outcome(COMMANDS.synth, 'proxy: {}\n---\nname: redis-master')).toEqual({
    stderr: expect.stringMatching(/:3:1: name: there is another Service redis-master/),
    code: 1,
  });
});
