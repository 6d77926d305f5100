// Plain kubectl checks nothing, so the pod itself must refuse a volume whose data may be stale.

import { cliSession } from '../../support/e2e/cli-session';
import { applyWithApp, askFromApp, installWithApp } from '../../support/e2e/growing-app';
import { GROWN, ONE_SERVER } from '../../support/e2e/growth';
import { until } from '../../support/servers/poll';

const { release, step } = cliSession();

step('a release of three does not start as one server', async () => {
  await installWithApp(release, GROWN);
  await release.locate();
  await release.settled();
  expect(await askFromApp(release, 'SET greeting hello')).toBe('OK');

  await applyWithApp(release, ONE_SERVER);
  const refuses = async () =>
    (await release.kubectl('logs redis-0 -c redis')).includes('a release of several members');
  await until('the refusal in the log', 300, refuses, undefined, 2000);
  const readiness = '.status.conditions[?(@.type=="Ready")].status';
  expect(await release.field('pod/redis-0', readiness)).toBe('False');
});

step('and returns to three with its data, by the steps in the log', async () => {
  await applyWithApp(release, GROWN);
  await release.kubectl('delete pod redis-0');
  await release.rolledOut();
  await release.settled();
  const hasData = async () => (await askFromApp(release, 'GET greeting')) === 'hello';
  await until('the application reads its data', 120, hasData, undefined, 2000);
});
