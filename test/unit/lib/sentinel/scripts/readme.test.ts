import {
  Auth,
  BackupStore,
  ExternalRedis,
  type RedisProps,
  RedisStorage,
  Tls,
} from '../../../../../lib';
import { render } from '../../../../support';

const card = (props: RedisProps = {}) => render(props).files.README;

interface Release {
  readonly name: string;
  readonly props: RedisProps;
}

const SECURED: RedisProps = {
  members: 5,
  tls: Tls.fromSecret('redis-tls'),
  auth: Auth.acl({ users: [{ name: 'shop', keys: ['*'] }] }),
};

const RELEASES: Release[] = [
  { name: 'the defaults', props: {} },
  { name: 'one member', props: { members: 1 } },
  { name: 'five members with TLS and ACL users', props: SECURED },
  {
    name: 'no password and no PVC',
    props: { auth: Auth.none(), storage: RedisStorage.emptyDir({ sizeLimit: '8Gi' }) },
  },
  { name: 'snapshots', props: { redisConfig: { appendonly: false, save: '300 1' } } },
  {
    name: 'minority writes',
    props: { failover: { allowMinorityWrites: true, minReplicasToWrite: 0, downAfter: '30s' } },
  },
];

const WITH_OTHER_CARDS: Release[] = [
  { name: 'a restore', props: { ...SECURED, restore: { from: BackupStore.volume('backups') } } },
  {
    name: 'a migration',
    props: {
      migration: {
        from: ExternalRedis.sentinel({ hosts: ['redis.shop.svc'], masterName: 'redis' }),
      },
    },
  },
];

it.each([...RELEASES, ...WITH_OTHER_CARDS])(
  'names only scripts that the release has: $name',
  ({ props }) => {
    const { files } = render(props);
    expect(Object.keys(files)).toEqual(
      expect.arrayContaining([...(files.README.match(/[\w-]+\.sh\b/g) ?? ['a script'])]),
    );
  },
);

it.each([...RELEASES, ...WITH_OTHER_CARDS])('is the first file: $name', ({ props }) => {
  expect(Object.keys(render(props).configMap.data)[0]).toBe('README');
});

it.each(RELEASES)('names only variables that release.env has: $name', ({ props }) => {
  const { files } = render(props);
  const names = props.members === 1 ? ['DURABLE'] : ['DURABLE', 'MASTER_NAME'];
  for (const name of names) {
    expect(files.README).toContain(name);
    expect(files['release.env']).toContain(`\n${name}=`);
  }
});

it('promises a single member no failover', () => {
  expect(card({ members: 1 })).not.toMatch(/status\.sh|EVENT|replica/);
});
