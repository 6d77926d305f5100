// Examples of the rows in the table of changes.

import {
  AccessMode,
  AntiAffinity,
  Auth,
  BackupStore,
  CaBundle,
  ClientAuthentication,
  Engine,
  EngineFamily,
  ExternalRedis,
  IpFamily,
  MaxmemoryPolicy,
  Peer,
  ProxyTls,
  RedisModule,
  type RedisProps,
  RedisServiceType,
  RedisStorage,
  Tls,
} from '../../../lib';

export const claim = (props: object) => ({
  storage: RedisStorage.persistentVolumeClaim({ size: '8Gi', ...props }),
});
const balanced = (loadBalancerClass: string): RedisProps => ({
  proxy: {},
  services: { master: { type: RedisServiceType.LOAD_BALANCER, loadBalancerClass } },
});
const proxied = (tls: ProxyTls) => ({ tls: Tls.fromSecret('redis-tls'), proxy: { tls } });
const issued = (name: string) => ({ tls: Tls.certManager({ issuerRef: { name } }) });
export const backup = (schedule: string, retention?: number) => ({
  backup: { schedule, retention, to: BackupStore.volume('backups') },
});
const restore = (props: object) => ({ restore: { from: BackupStore.volume('b'), ...props } });
const from = ExternalRedis.server({ host: 'old.shop.svc' });
export const ephemeral = { members: 1, storage: RedisStorage.emptyDir() };
export const one = { members: 1 };
/** Keeps every address of `one`. */
export const grown = { members: 3, proxy: {}, services: { clientRedisPort: true } };
const migration = { migration: { from } };
export const snapshots = { redisConfig: { appendonly: 'no', save: '300 1' } };

export const cache = { redisConfig: { appendonly: 'no' } };

export const open = { auth: Auth.none() };
const external = { services: { client: { type: RedisServiceType.NODE_PORT } } };
const exposedProxy = { proxy: {}, services: { master: { type: RedisServiceType.NODE_PORT } } };
const clients = (peer: Peer) => ({ networkPolicy: { allowFrom: [peer] } });
const certified = (clientAuthentication: ClientAuthentication) => ({
  tls: Tls.fromSecret('redis-tls', { clientAuthentication }),
});
export const oneWay = certified(ClientAuthentication.NONE);
const optional = certified(ClientAuthentication.OPTIONAL);
export const mutual = certified(ClientAuthentication.REQUIRED);
const reachable = (props: object): RedisProps => ({
  proxy: {},
  services: { master: { type: RedisServiceType.LOAD_BALANCER, ...props } },
});
const originating = { ...mutual, proxy: { tls: ProxyTls.ORIGINATE } };
const anywhere = clients(Peer.podsAnywhere({ app: 'shop' }));
export const redis7 = { engine: Engine.redis('7.2') };

interface ChangeCase {
  readonly name: string;
  /** The IDs of the rows that match, separated by spaces. */
  readonly rows: string;
  readonly before: RedisProps;
  readonly after: RedisProps;
}

/** Rows that the API server, the scheduler, the kernel or a client decides, and no server. */
export const ON_MANIFESTS: ChangeCase[] = [
  {
    name: 'back to a Valkey that misreads',
    rows: 'engine-misreads',
    before: { engine: Engine.valkey('9.1.5') },
    after: { engine: Engine.valkey('9.1.2') },
  },
  {
    name: 'to the tag latest',
    rows: 'engine-unknown',
    before: {},
    after: {
      engine: Engine.fromImage({
        image: 'redis:latest',
        family: EngineFamily.REDIS,
        version: '8.2.13',
      }),
    },
  },
  {
    name: 'less memory for a cache',
    rows: 'smaller-cache',
    before: { ...cache, maxmemoryPolicy: MaxmemoryPolicy.ALLKEYS_LRU },
    after: { ...cache, maxmemoryPolicy: MaxmemoryPolicy.ALLKEYS_LRU, maxmemory: '20Mi' },
  },
  { name: 'a larger volume', rows: 'larger-volumes', before: {}, after: claim({ size: '20Gi' }) },
  {
    name: 'labels and annotations on the volumes',
    rows: 'volume-metadata',
    before: claim({ labels: { team: 'shop' } }),
    after: claim({ annotations: { snapshots: 'daily' } }),
  },
  {
    name: '9G to 9Gi',
    rows: 'larger-volumes',
    before: claim({ size: '9G' }),
    after: claim({ size: '9Gi' }),
  },
  {
    name: 'a smaller volume',
    rows: 'new-volumes',
    before: claim({ size: '20Gi' }),
    after: claim({ size: '10Gi' }),
  },
  {
    name: 'another storage class',
    rows: 'new-volumes',
    before: {},
    after: claim({ storageClassName: 'fast' }),
  },
  {
    name: 'another access mode',
    rows: 'new-volumes',
    before: {},
    after: claim({ accessModes: [AccessMode.READ_WRITE_ONCE_POD] }),
  },
  {
    name: 'a PVC to an emptyDir',
    rows: 'no-volumes',
    before: {},
    after: { storage: RedisStorage.emptyDir() },
  },
  {
    name: 'an emptyDir to a PVC',
    rows: 'first-volumes',
    before: { storage: RedisStorage.emptyDir() },
    after: {},
  },
  { name: 'a PVC for one server', rows: 'other-volumes', before: ephemeral, after: one },
  {
    name: 'another user ID',
    rows: 'file-owner',
    before: {},
    after: { pod: { securityContext: { runAsUser: 1001 } } },
  },
  {
    name: 'IDs that the platform assigns',
    rows: 'file-owner',
    before: {},
    after: { pod: { securityContext: { assignedByPlatform: true } } },
  },
  {
    name: 'a password and a NodePort at once',
    rows: 'exposure password new-secret',
    before: open,
    after: external,
  },
  {
    name: 'an upgrade from Redis 7.2 with snapshots',
    rows: 'engine-hincrbyfloat engine-upgrade',
    before: { ...redis7, ...snapshots },
    after: snapshots,
  },
  {
    name: 'more databases with snapshots',
    rows: 'more-databases',
    before: snapshots,
    after: { redisConfig: { ...snapshots.redisConfig, databases: 32 } },
  },
  {
    name: 'growth without the proxy',
    rows: 'growth-without-proxy client-redis-port growth',
    before: one,
    after: {},
  },
  {
    name: 'growth that closes the Redis port of <name>',
    rows: 'client-redis-port growth',
    before: one,
    after: { members: 3, proxy: {} },
  },
  {
    name: 'no Redis port on <name>',
    rows: 'client-redis-port',
    before: { services: { clientRedisPort: true } },
    after: {},
  },
  {
    name: 'a first password, and the Redis port on a load balancer',
    rows: 'exposure password new-secret',
    before: { ...open, services: { client: { type: RedisServiceType.LOAD_BALANCER } } },
    after: {
      services: { client: { type: RedisServiceType.LOAD_BALANCER }, clientRedisPort: true },
    },
  },
  {
    name: 'three members to one',
    rows: 'back-to-one memory-unknown fewer-members',
    before: grown,
    after: one,
  },
  {
    name: 'a lower retention',
    rows: 'fewer-backups',
    before: backup('@daily'),
    after: backup('@daily', 13),
  },
  { name: 'no more backups', rows: 'remove-backup', before: backup('@daily'), after: {} },
  { name: 'another name', rows: 'name', before: {}, after: { name: 'cache' } },
  {
    name: 'another image for the verification Job',
    rows: 'job',
    before: { verification: {} },
    after: { verification: {}, engine: Engine.redis('8.2.11-alpine') },
  },
  {
    name: 'another backup to restore',
    rows: 'job',
    before: restore({}),
    after: restore({ backup: 'dump.rdb' }),
  },
  {
    name: 'another load balancer class',
    rows: 'load-balancer-class',
    before: balanced('example.com/one'),
    after: balanced('example.com/other'),
  },
  {
    name: 'IPv6',
    rows: 'ip-family',
    before: {},
    after: { services: { ipFamilies: [IpFamily.IPV6] } },
  },
  {
    name: 'a proxy that starts to originate TLS',
    rows: 'proxy-tls',
    before: proxied(ProxyTls.PASSTHROUGH),
    after: proxied(ProxyTls.ORIGINATE),
  },
];

/** Further ways into rows, beside those of the scenarios. */
export const SIBLINGS: ChangeCase[] = [
  {
    name: 'more members without anti-affinity',
    rows: 'combined more-members',
    before: { placement: { antiAffinity: AntiAffinity.REQUIRED } },
    after: { members: 5 },
  },
  {
    name: 'more members without the spread over nodes',
    rows: 'more-members',
    before: {},
    after: { members: 5, placement: { antiAffinity: AntiAffinity.NONE } },
  },
  {
    name: 'another master name and snapshots',
    rows: 'combined master-name persistence',
    before: {},
    after: { masterName: 'other', ...snapshots },
  },
  {
    name: 'fewer databases and snapshots',
    rows: 'combined fewer-databases persistence',
    before: {},
    after: { redisConfig: { ...snapshots.redisConfig, databases: 4 } },
  },
  {
    name: 'a disabled command and no persistence',
    rows: 'combined disable-command persistence-off',
    before: {},
    after: { redisConfig: { appendonly: 'no', 'rename-command FLUSHDB': '' } },
  },
  {
    name: 'a downgrade and snapshots',
    rows: 'combined engine-downgrade persistence',
    before: { engine: Engine.valkey('8.1') },
    after: { ...snapshots, engine: Engine.redis('7.2') },
  },
  {
    name: 'fewer databases and the AOF',
    rows: 'fewer-databases persistence',
    before: snapshots,
    after: { redisConfig: { databases: 4 } },
  },
  {
    name: 'fewer members and no password',
    rows: 'combined password fewer-members',
    before: { members: 5 },
    after: open,
  },
  {
    name: 'a directive of a single member without a PVC',
    rows: 'starts-empty',
    before: ephemeral,
    after: { ...ephemeral, redisConfig: { hz: 20 } },
  },
  {
    name: 'less memory and an older engine for a single member without a PVC',
    rows: 'starts-empty',
    before: ephemeral,
    after: { ...ephemeral, maxmemory: '20Mi', engine: Engine.redis('7.4') },
  },
  {
    name: 'no persistence for a single member',
    rows: 'volatile',
    before: { members: 1 },
    after: { members: 1, redisConfig: { appendonly: 'no' } },
  },
  {
    name: 'a removed module',
    rows: 'remove-module',
    before: { modules: [RedisModule.JSON] },
    after: {},
  },
  {
    name: 'a password and no NetworkPolicy',
    rows: 'exposure password new-secret',
    before: open,
    after: { networkPolicy: { enabled: false } },
  },
  {
    name: 'a password and clients from any namespace',
    rows: 'exposure password new-secret',
    before: open,
    after: clients(Peer.podsAnywhere({ app: 'shop' })),
  },
  {
    name: 'a password and the default clients',
    rows: 'exposure password new-secret',
    before: { ...open, ...clients(Peer.pods({ app: 'shop' })) },
    after: {},
  },
  {
    name: 'TLS and a proxy on a NodePort',
    rows: 'exposure tls',
    before: {},
    after: { ...issued('one'), ...exposedProxy },
  },
  {
    name: 'no password and no more NodePort',
    rows: 'exposure password',
    before: exposedProxy,
    after: open,
  },
  {
    name: 'required client certificates and clients from any namespace',
    rows: 'exposure client-auth-required',
    before: optional,
    after: { ...mutual, ...anywhere },
  },
  {
    name: 'a password for discovery and clients from any namespace',
    rows: 'exposure discovery',
    before: { passwordlessDiscovery: true },
    after: anywhere,
  },
  {
    name: 'TLS and no more source ranges',
    rows: 'exposure new-secret tls',
    before: reachable({ loadBalancerSourceRanges: ['10.0.0.0/8'] }),
    after: { ...oneWay, ...reachable({}) },
  },
  {
    name: 'TLS and no more internal load balancer',
    rows: 'exposure new-secret tls',
    before: reachable({ annotations: { 'a.io/load-balancer': 'internal' } }),
    after: { ...oneWay, ...reachable({}) },
  },
  { name: 'one-way to mutual TLS', rows: 'client-auth-switch', before: oneWay, after: mutual },
  { name: 'mutual to one-way TLS', rows: 'client-auth-switch', before: mutual, after: oneWay },
  { name: 'required to optional client certificates', rows: '', before: mutual, after: optional },
  {
    name: 'another master name for a cache',
    rows: 'master-name starts-empty',
    before: cache,
    after: { ...cache, masterName: 'other' },
  },
  {
    name: 'the end of a migration and more members',
    rows: 'combined end-migration more-members',
    before: migration,
    after: { members: 5 },
  },
  { name: 'an added restore', rows: 'add-restore', before: {}, after: restore({}) },
  {
    name: 'a password and a proxy that originates mutual TLS',
    rows: 'proxy-exposure password new-secret',
    before: { ...mutual, ...open },
    after: originating,
  },
  {
    name: 'no password and no more proxy that originates mutual TLS',
    rows: 'proxy-exposure password',
    before: originating,
    after: { ...mutual, ...open },
  },
  {
    name: 'no password and a proxy that stops originating mutual TLS',
    rows: 'proxy-exposure password proxy-tls',
    before: originating,
    after: { ...mutual, ...open, proxy: {} },
  },
  {
    name: 'a password and a proxy that passes mutual TLS through',
    rows: 'password new-secret',
    before: { ...mutual, ...open },
    after: { ...mutual, proxy: {} },
  },
  {
    name: 'no password and no more clients from any namespace',
    rows: 'exposure password',
    before: { ...anywhere, proxy: {} },
    after: open,
  },
  { name: 'no password and no more proxy', rows: 'password', before: { proxy: {} }, after: open },
  {
    name: 'TLS passthrough and a proxy on a NodePort',
    rows: 'exposure proxy-tls',
    before: proxied(ProxyTls.ORIGINATE),
    after: { ...exposedProxy, ...proxied(ProxyTls.PASSTHROUGH) },
  },
  {
    name: 'a password, a proxy and selected clients',
    rows: 'password new-secret',
    before: open,
    after: { ...clients(Peer.pods({ app: 'shop' })), proxy: {} },
  },
  {
    name: 'a password for an existing NodePort',
    rows: 'password new-secret',
    before: { ...open, ...external },
    after: external,
  },
  { name: 'a NodePort with an existing password', rows: '', before: {}, after: external },
  { name: 'an upgrade from Redis 7.2', rows: 'engine-upgrade', before: redis7, after: {} },
  {
    name: 'a downgrade to Redis 7.4',
    rows: 'engine-downgrade engine-hincrbyfloat',
    before: {},
    after: { engine: Engine.redis('7.4') },
  },
  {
    name: 'Valkey 8.1 to Redis 7.2',
    rows: 'engine-downgrade',
    before: { engine: Engine.valkey('8.1') },
    after: { engine: Engine.redis('7.2') },
  },
  {
    name: 'Valkey 8.1 to the default engine',
    rows: 'engine-downgrade engine-upgrade',
    before: { engine: Engine.valkey('8.1') },
    after: {},
  },
  {
    name: 'an older patch release',
    rows: '',
    before: { engine: Engine.redis('8.2.11') },
    after: { engine: Engine.redis('8.2.10') },
  },
  {
    name: 'to a Redis that misreads streams',
    rows: 'engine-misreads engine-upgrade',
    before: {},
    after: { engine: Engine.redis('8.8.4') },
  },
  {
    name: 'to the Redis that has the fix',
    rows: 'engine-upgrade',
    before: {},
    after: { engine: Engine.redis('8.8.5') },
  },
  {
    name: 'between two that misread alike',
    rows: 'engine-upgrade',
    before: { engine: Engine.redis('8.8.4') },
    after: { engine: Engine.redis('8.10.3') },
  },
  {
    name: 'from one that misreads to its fix',
    rows: '',
    before: { engine: Engine.valkey('9.1.2') },
    after: { engine: Engine.valkey('9.1.5') },
  },
  {
    name: 'from one that misreads to an older line',
    rows: 'engine-misreads engine-downgrade',
    before: { engine: Engine.valkey('9.1.2') },
    after: { engine: Engine.valkey('9.0.9') },
  },
  {
    name: 'from the tag latest',
    rows: 'engine-unknown',
    before: {
      engine: Engine.fromImage({
        image: 'redis:latest',
        family: EngineFamily.REDIS,
        version: '8.2',
      }),
    },
    after: {},
  },
  {
    name: 'a restart with the tag alpine',
    rows: 'engine-unknown',
    before: {
      engine: Engine.fromImage({
        image: 'redis:alpine',
        family: EngineFamily.REDIS,
        version: '8.2',
      }),
    },
    after: {
      engine: Engine.fromImage({
        image: 'redis:alpine',
        family: EngineFamily.REDIS,
        version: '8.2',
      }),
      redisConfig: { hz: 20 },
    },
  },
  {
    name: 'another custom image under the same version',
    rows: 'engine-unknown',
    before: {
      engine: Engine.fromImage({
        image: 'example.com/redis:a',
        family: EngineFamily.REDIS,
        version: '8.2',
      }),
    },
    after: {
      engine: Engine.fromImage({
        image: 'example.com/redis:b',
        family: EngineFamily.REDIS,
        version: '8.2',
      }),
    },
  },
  {
    name: 'another custom image with its version',
    rows: '',
    before: {
      engine: Engine.fromImage({
        image: 'example.com/redis:a',
        family: EngineFamily.REDIS,
        version: '8.2.12',
      }),
    },
    after: {
      engine: Engine.fromImage({
        image: 'example.com/redis:b',
        family: EngineFamily.REDIS,
        version: '8.2.13',
      }),
    },
  },
  {
    name: 'a restart with a custom image',
    rows: '',
    before: {
      engine: Engine.fromImage({
        image: 'example.com/redis:a',
        family: EngineFamily.REDIS,
        version: '8.2',
      }),
    },
    after: {
      engine: Engine.fromImage({
        image: 'example.com/redis:a',
        family: EngineFamily.REDIS,
        version: '8.2',
      }),
      redisConfig: { hz: 20 },
    },
  },
  {
    name: 'a CA bundle',
    rows: 'certificate-source',
    before: { tls: Tls.fromSecret('tls') },
    after: { tls: Tls.fromSecret('tls', { ca: CaBundle.fromConfigMap('a') }) },
  },
  {
    name: 'another CA bundle',
    rows: 'certificate-source',
    before: { tls: Tls.fromSecret('tls', { ca: CaBundle.fromConfigMap('a') }) },
    after: { tls: Tls.fromSecret('tls', { ca: CaBundle.fromConfigMap('b') }) },
  },
  {
    name: 'a custom tag with a patch that misreads',
    rows: 'engine-misreads',
    before: {
      engine: Engine.fromImage({
        image: 'example.com/redis:8.8.6',
        family: EngineFamily.REDIS,
        version: '8.8',
      }),
    },
    after: {
      engine: Engine.fromImage({
        image: 'example.com/redis:8.8.4',
        family: EngineFamily.REDIS,
        version: '8.8',
      }),
    },
  },
  {
    name: 'a mirror of a version that misreads',
    rows: 'engine-misreads engine-upgrade',
    before: {},
    after: {
      engine: Engine.fromImage({
        image: 'example.com/library/redis:8.8.4',
        family: EngineFamily.REDIS,
        version: '8.2.13',
      }),
    },
  },
  {
    name: 'a custom image with the tag latest',
    rows: 'engine-unknown',
    before: {},
    after: {
      engine: Engine.fromImage({
        image: 'example.com/redis:latest',
        family: EngineFamily.REDIS,
        version: '8.2',
      }),
    },
  },
  {
    name: 'Redis 7.2 to Valkey 7.2',
    rows: '',
    before: { engine: Engine.redis('7.2') },
    after: { engine: Engine.valkey('7.2') },
  },
  {
    name: 'fewer databases in quotes',
    rows: 'fewer-databases',
    before: {},
    after: { redisConfig: { databases: '"4"' } },
  },
  {
    name: 'the AOF in quotes for a single member',
    rows: 'persistence-single',
    before: { members: 1, ...snapshots },
    after: { members: 1, redisConfig: { ...snapshots.redisConfig, appendonly: '"yes"' } },
  },
  {
    name: 'fewer members of a migration',
    rows: 'fewer-members-with-source fewer-members',
    before: { ...migration, members: 5 },
    after: migration,
  },
  { name: 'an added migration', rows: 'add-source', before: {}, after: { migration: { from } } },
  {
    name: 'another source of a migration',
    rows: 'other-source',
    before: migration,
    after: { migration: { from: ExternalRedis.server({ host: 'new.shop.svc' }) } },
  },
  {
    name: 'another issuer',
    rows: 'certificate-source',
    before: issued('one'),
    after: issued('other'),
  },
  { name: 'TLS from cert-manager', rows: 'tls', before: {}, after: issued('one') },
  {
    name: 'a proxy for a release with ACL users',
    rows: 'new-secret',
    before: { auth: Auth.acl() },
    after: { auth: Auth.acl(), proxy: {} },
  },
  {
    name: 'another key of the internal password',
    rows: 'password-source',
    before: { auth: Auth.acl() },
    after: { auth: Auth.acl({ internalKey: 'other' }) },
  },
  {
    name: 'passwordless discovery with ACL users',
    rows: 'discovery',
    before: { auth: Auth.acl() },
    after: { auth: Auth.acl(), passwordlessDiscovery: true },
  },
  { name: 'a lower maxmemory', rows: 'memory-unknown', before: {}, after: { maxmemory: '100Mi' } },
  {
    name: 'a removed ziplist limit',
    rows: 'encodings',
    before: { redisConfig: { 'zset-max-ziplist-value': '1kb' } },
    after: {},
  },
  {
    name: 'no more list compression',
    rows: 'encodings',
    before: { redisConfig: { 'list-compress-depth': 1 } },
    after: {},
  },
  {
    name: 'no more intsets',
    rows: 'encodings',
    before: {},
    after: { redisConfig: { 'set-max-intset-entries': 0 } },
  },
  {
    name: 'more compact encodings',
    rows: '',
    before: {},
    after: { redisConfig: { 'hash-max-listpack-entries': 1024, 'list-compress-depth': 1 } },
  },
  {
    name: 'a removed ziplist limit that equals the default',
    rows: '',
    before: { redisConfig: { 'hash-max-ziplist-entries': 512 } },
    after: {},
  },
  {
    name: 'a command that is enabled again',
    rows: '',
    before: { redisConfig: { 'rename-command FLUSHALL': '' } },
    after: {},
  },
  {
    name: 'the AOF and a command that is enabled again',
    rows: 'disable-command',
    before: { redisConfig: { ...snapshots.redisConfig, 'rename-command FLUSHDB': '' } },
    after: snapshots,
  },
  { name: 'more databases', rows: '', before: {}, after: { redisConfig: { databases: 32 } } },
  {
    name: 'a NodePort for a proxy that stops originating TLS',
    rows: 'exposure proxy-tls',
    before: proxied(ProxyTls.ORIGINATE),
    after: { ...exposedProxy, ...proxied(ProxyTls.PASSTHROUGH) },
  },
  {
    name: 'the same volume size in another unit',
    rows: '',
    before: claim({ size: '8192Mi' }),
    after: {},
  },
  { name: 'an added proxy', rows: '', before: {}, after: { proxy: {} } },
  { name: 'a higher retention', rows: '', before: backup('@daily'), after: backup('@daily', 15) },
  { name: 'the first allowFrom', rows: '', before: {}, after: clients(Peer.podsIn('keda')) },
  {
    name: 'another name for the write Service',
    rows: '',
    before: one,
    after: { ...one, services: { master: { name: 'kv' } } },
  },
  { name: 'IPv4', rows: '', before: {}, after: { services: { ipFamilies: [IpFamily.IPV4] } } },
];
