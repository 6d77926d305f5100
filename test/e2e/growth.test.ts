import { cliSession } from '../support/e2e/cli-session';
import { applyWithApp, askFromApp, installWithApp } from '../support/e2e/growing-app';
import { expectGrowth, GROWN, ONE_SERVER } from '../support/e2e/growth';

const { release, step } = cliSession();
const listAppPods = () => release.kubectl('get pods -l app=shop -o name');

step('`kubectl apply` grows one server, and its application keeps running', async () => {
  await installWithApp(release, ONE_SERVER);
  const appPods = await listAppPods();
  expect(await askFromApp(release, 'INCR visits')).toBe('1');

  await expectGrowth(release, 'growth by kubectl apply', () => applyWithApp(release, GROWN));
  expect(await listAppPods()).toBe(appPods);
  expect(await askFromApp(release, 'INCR visits')).toBe('2');
});
