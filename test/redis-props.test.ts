import { Yaml } from 'cdk8s';
import {
  Auth,
  Engine,
  EngineFamily,
  ExternalRedis,
  MaxmemoryPolicy,
  Peer,
  PullPolicy,
  RedisModule,
  type RedisProps,
  RedisStorage,
  Tls,
} from '../lib';
import { render } from './support';

// Each prop has a value that no other prop and no default has. A new prop breaks the types of both tables.
type Props = Omit<Required<RedisProps>, 'backup' | 'restore' | 'copy' | 'verification' | 'standby'>;
const allProps: Props = {
  name: 'sessions',
  development: true,
  members: 5,
  engine: Engine.fromImage({
    image: 'registry.example.com/redis:8.6.6',
    family: EngineFamily.REDIS,
    version: '8.6.6',
  }),
  imageRegistry: 'mirror.example.com/hub',
  masterName: 'orders',
  failover: {
    minReplicasMaxLag: '5s',
    allowMinorityWrites: true,
    minReplicasToWrite: 1,
    timeout: '8002ms',
    downAfter: '7001ms',
    quorum: 4,
  },
  pod: {
    labels: { podded: 'pod-label' },
    annotations: { podded: 'pod-annotation' },
    imagePullPolicy: PullPolicy.NEVER,
    imagePullSecrets: ['registry-credentials'],
    securityContext: { runAsUser: 4321 },
    terminationGracePeriod: '111s',
    env: [{ name: 'EXTRA', value: 'extra-value' }],
    volumes: [{ name: 'extra-volume', emptyDir: {} }],
    volumeMounts: [{ name: 'extra-volume', mountPath: '/extra-path' }],
    initContainers: [{ name: 'extra-init' }],
    sidecars: [{ name: 'extra-sidecar' }],
  },
  labels: { labelled: 'label-value' },
  annotations: { annotated: 'annotation-value' },
  auth: Auth.fromSecret('passwords', { key: 'the-key' }),
  tls: Tls.fromSecret('certificates'),
  storage: RedisStorage.persistentVolumeClaim({ size: '77Gi' }),
  resources: { redis: { memoryLimit: '1234Mi' } },
  maxmemory: '222Mi',
  maxmemoryPolicy: MaxmemoryPolicy.ALLKEYS_LFU,
  redisConfig: { 'slowlog-max-len': '555' },
  modules: [RedisModule.JSON],
  sentinelConfig: { loglevel: 'verbose' },
  placement: { nodeSelector: { disk: 'fast' } },
  metrics: { port: 9876 },
  networkPolicy: { allowFrom: [Peer.pods({ client: 'allowed-client' })] },
  proxy: { replicas: 7 },
  services: { client: { annotations: { served: 'service-annotation' } } },
  migration: { from: ExternalRedis.server({ host: 'followed.example.com', tls: true }) },
};

// The lines of the YAML that prove each prop.
const proofs: { [prop in keyof Props]: RegExp[] } = {
  name: [/^ {2}name: sessions-0$/m],
  development: [/preferredDuringScheduling/],
  members: [/^ {2}replicas: 5$/m],
  engine: [/image: registry.example.com\/redis:8.6.6$/m],
  imageRegistry: [/image: mirror.example.com\/hub\/oliver006\/redis_exporter:/],
  masterName: [/^ +MASTER_NAME=orders$/m],
  failover: [
    /sentinel monitor \S+ @MASTER@ 6379 4$/m,
    /^ +DOWN_AFTER=7001 /m,
    /sentinel failover-timeout \S+ 8002$/m,
    /^ +min-replicas-to-write 1$/m, // which is refused without allowMinorityWrites
    /^ +min-replicas-max-lag 5$/m,
  ],
  pod: [
    /^ +podded: pod-label$/m,
    /^ +podded: pod-annotation$/m,
    /^ +imagePullPolicy: Never$/m,
    /^ +- name: registry-credentials$/m,
    /^ +runAsUser: 4321$/m,
    /^ +terminationGracePeriodSeconds: 111$/m,
    /^ +value: extra-value$/m,
    /^ +- emptyDir: \{\}\n +name: extra-volume$/m,
    /^ +- mountPath: \/extra-path$/m,
    /^ +(- )?name: extra-init$/m,
    /^ +(- )?name: extra-sidecar$/m,
  ],
  labels: [/^ +labelled: label-value$/m],
  annotations: [/^ +annotated: annotation-value$/m],
  auth: [/^ +name: passwords$/m],
  tls: [/^ +secretName: certificates$/m],
  storage: [/^ +storage: 77Gi$/m],
  resources: [/^ +memory: 1234Mi$/m],
  maxmemory: [/^ +maxmemory 222mb$/m],
  maxmemoryPolicy: [/^ +maxmemory-policy allkeys-lfu$/m],
  redisConfig: [/^ +slowlog-max-len 555$/m],
  modules: [/^ +loadmodule \/usr\/local\/lib\/redis\/modules\/rejson.so$/m],
  sentinelConfig: [/^ +loglevel verbose$/m],
  placement: [/^ +disk: fast$/m],
  metrics: [/^ +- containerPort: 9876$/m],
  networkPolicy: [/^ +client: allowed-client$/m],
  proxy: [/^ {2}replicas: 7$/m],
  services: [/^ +served: service-annotation$/m],
  migration: [/followed.example.com/],
};

const yaml = (props: RedisProps) => Yaml.stringify(...render(props).objects);
const everything = yaml(allProps);
const defaults = yaml({});

describe('every prop is rendered', () => {
  it.each(Object.keys(allProps) as (keyof Props)[])('%s', (prop) => {
    for (const proof of proofs[prop]) {
      expect(everything).toMatch(proof);
      if (prop !== 'failover') expect(defaults).not.toMatch(proof);
    }
  });

  it('and undefined is the default of each', () => {
    const nothing = Object.fromEntries(Object.keys(allProps).map((prop) => [prop, undefined]));
    expect(yaml(nothing)).toBe(defaults);
  });
});
