import { GENTLE } from '../support/e2e/cli-session';
import { HANDOVER } from '../support/e2e/faults';
import { helmSession } from '../support/e2e/helm-session';

const { release, command, step, upgrade } = helmSession();
const readPassword = () => release.field('secret/redis', '.data.redis-password');

step('`helm upgrade` loses no write, and keeps the password', async () => {
  await upgrade({ development: true }, '--wait');
  await release.locate();
  const password = await readPassword();
  const roll = () => upgrade({ redisConfig: { timeout: 900 } }).then(() => release.rolledOut());
  const report = await release.underLoad('helm upgrade', roll, { ...GENTLE, workers: true });
  expect(report).toMatchObject(HANDOVER);
  expect(await command('cli', '--', 'CONFIG', 'GET', 'timeout')).toContain('900');
  expect(await readPassword()).toBe(password);
});
