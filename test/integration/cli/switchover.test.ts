import { handingOver, isChange } from '../../support/cli/switchover';
import { CTRL_C, inTerminal } from '../../support/cli/terminal';

test.each([
  ['y', 0, /redis-2 is the master now/],
  ['\r', 1, /nothing was changed/],
  [CTRL_C, 130, /interrupted/],
])('asks in a terminal, and takes %j', async (key, expected, text) => {
  const { screen, code } = await inTerminal(['switchover', '--to', 'redis-2'], {
    kubectl: handingOver(),
    keys: [[/Make redis-2 the master instead of redis-0\?/, key]],
  });
  expect(screen).toEqual(expect.stringMatching(text));
  expect(code).toEqual(expected);
});

test('Ctrl-C during a spinner is no success', async () => {
  const script = handingOver();
  const { screen, code } = await inTerminal(['switchover', '--yes'], {
    kubectl: (call) => (isChange(call) ? new Promise(() => {}) : script(call)),
    keys: [[/Handing over/, CTRL_C]],
  });
  expect(screen).toContain('Run the same command again');
  expect(code).toBe(130);
  expect(screen).toMatch(/[■x] {2}Interrupted/);
});
