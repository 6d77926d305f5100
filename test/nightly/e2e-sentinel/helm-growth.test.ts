import { expectGrowth, GROWN, ONE_SERVER } from '../../support/e2e/growth';
import { helmSession } from '../../support/e2e/helm-session';

const { release, step, upgrade } = helmSession();

step('`helm upgrade` grows one server, and loses no write', async () => {
  await upgrade(ONE_SERVER, '--wait');
  await expectGrowth(release, 'growth by helm upgrade', () => upgrade(GROWN));
});

step('`helm upgrade` refuses to go back to one server', async () => {
  await expect(upgrade({ ...ONE_SERVER, proxy: undefined })).rejects.toThrow(/one (server|member)/);
  expect(await release.field('statefulset/redis', '.spec.replicas')).toBe('3');
});
