import { Auth, BackupStore, Redis, RedisCluster, Tls } from '../../../lib';
import { createChart } from '../../support';

const to = BackupStore.s3({ bucket: 'backups', secret: 'store', region: 'eu-west-1' });

test.each([Redis, RedisCluster])('%p lists the Secrets of its members and Jobs', (Release) => {
  const { requiredSecrets } = new Release(createChart('shop'), 'redis', {
    auth: Auth.acl({ users: [{ name: 'order_service', keys: ['*'], secret: 'orders' }] }),
    tls: Tls.fromSecret('certificate'),
    pod: { imagePullSecrets: ['registry'] },
    backup: { schedule: '@daily', to },
  });
  const keysByName = Object.fromEntries(
    requiredSecrets.map(({ name, keys }) => [name, keys.sort()]),
  );
  expect(keysByName).toEqual({
    redis: ['exporter-password', 'internal-password'],
    orders: ['order_service-password'],
    certificate: ['ca.crt', 'tls.crt', 'tls.key'],
    store: ['access-key-id', 'secret-access-key'],
    registry: [],
  });
});

test("it has the key of a rotation, but not cert-manager's Secret", () => {
  const tls = Tls.certManager({ issuerRef: { name: 'issuer' } });
  expect(new Redis(createChart('shop'), 'redis', { tls }).requiredSecrets).toEqual([
    { name: 'redis', keys: ['redis-password'], optionalKeys: ['redis-password-other'] },
  ]);
});
