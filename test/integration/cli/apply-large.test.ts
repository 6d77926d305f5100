import '../../support/cli/apply'; // first, because it mocks modules of the command line
import { calls, install, succeed } from '../../support/cli/apply';

test('a ConfigMap that is too large for a plain apply exists before pods need it', async () => {
  await install();
  calls.length = 0;
  await succeed({ redisConfig: { 'syslog-ident': 'x'.repeat(300_000) } });
  const writes = calls.filter(
    ({ args }) => args[0] === 'apply' && !args.includes('--dry-run=server'),
  );
  const findWrite = (kind: string) =>
    writes.findIndex(({ input }) => input.includes(`"kind":"${kind}"`));
  expect(writes[findWrite('ConfigMap')].args).toContain('--server-side');
  expect(findWrite('ConfigMap')).toBeLessThan(findWrite('StatefulSet'));
});
