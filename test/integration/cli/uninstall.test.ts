import { ENTER, inTerminal } from '../../support/cli/terminal';
import { DATA, namespace } from '../../support/cli/uninstall';

test.each([
  [ENTER, 1],
  ['y', 0],
])('in a terminal, it asks; %j gives %d', async (key, expected) => {
  const { script, left } = namespace();
  const { code } = await inTerminal(['uninstall'], {
    kubectl: script,
    keys: [[/Uninstall redis\?/, key]],
  });
  expect(code).toEqual(expected);
  expect(left().includes('statefulset/redis')).toEqual(expected === 1);
});

test.each([
  ['y', 1],
  ['redis', 0],
])('in a terminal, --delete-data wants the name; %s gives %d', async (typed, expected) => {
  const { script, left } = namespace();
  const { screen, code } = await inTerminal(['uninstall', '--delete-data'], {
    kubectl: script,
    keys: [[/confirm\./, typed + ENTER]],
  });
  expect(code).toEqual(expected);
  expect(left().includes(DATA[0])).toEqual(expected === 1);
  expect(screen).toMatch(/Cluster: +prod\nNamespace: +shop/);
});
