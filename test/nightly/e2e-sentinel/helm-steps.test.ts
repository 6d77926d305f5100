import { helmSession } from '../../support/e2e/helm-session';

// The steps that a refused `helm upgrade` prints work on a release that Helm owns.

const { release, command, step, upgrade, followSteps } = helmSession();

async function expectData(): Promise<void> {
  await upgrade({}, '--wait');
  expect(await command('cli', '--', 'GET', 'greeting')).toContain('hello');
}

step('a release of five', async () => {
  await upgrade({ development: true, members: 5 }, '--wait');
  await command('cli', '--', 'SET', 'greeting', 'hello');
});

step('fewer members', async () => {
  await followSteps({ members: 3 });
  await expectData();
});

step('smaller volumes, one member at a time', async () => {
  await followSteps({ storage: { persistentVolumeClaim: { size: '900Mi' } } });
  await expectData();
  for (const pod of ['redis-0', 'redis-1', 'redis-2'])
    expect(await release.field(`pvc/data-${pod}`, '.spec.resources.requests.storage')).toBe(
      '900Mi',
    );
});

step('more members again, without a conflict over spec.replicas on Helm 4', async () => {
  await upgrade({ members: 5 });
  await expectData();
});

step('ACL users and another master name, which restart all pods', async () => {
  await followSteps({ auth: { acl: {} }, masterName: 'other' });
  await expectData();
});
