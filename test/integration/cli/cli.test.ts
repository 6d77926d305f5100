import { cluster } from '../../support/cli/cluster';
import { inTerminal } from '../../support/cli/terminal';

test('in a terminal, it says where it is and passes the terminal on', async () => {
  const kubectl = cluster({ first: { '--stdin --tty': 'the prompt' } });
  expect(await inTerminal(['cli'], { kubectl })).toEqual({
    screen: 'redis-0, the master, in the namespace shop of prod\nthe prompt',
    code: 0,
  });
});
