// Five members that survive the loss of two, each on a separate node and volume, with a maxmemory of 8 GiB, for named clients only.
import { App, Chart } from 'cdk8s';
import { AntiAffinity, Auth, Peer, Redis, RedisStorage, ZoneSpread } from 'cdk8s-redis-ha';

const app = new App();
const chart = new Chart(app, 'orders', { namespace: 'shop' });
new Redis(chart, 'orders', {
  members: 5,
  storage: RedisStorage.persistentVolumeClaim({ size: '48Gi', storageClassName: 'fast' }),
  auth: Auth.fromSecret('orders-redis'),
  resources: {
    redis: { cpuRequest: '1', cpuLimit: '2', memoryRequest: '16Gi', memoryLimit: '16Gi' },
  },
  maxmemory: '8Gi',
  placement: {
    antiAffinity: AntiAffinity.REQUIRED,
    zoneSpread: ZoneSpread.REQUIRED,
    nodeSelector: { 'node-role.example.org/database': '' },
    tolerations: [{ key: 'dedicated', operator: 'Equal', value: 'database', effect: 'NoSchedule' }],
    priorityClassName: 'database',
  },
  networkPolicy: {
    allowFrom: [
      Peer.pods({ 'orders.example.org/redis-client': 'yes' }),
      Peer.podsIn('reports', { app: 'nightly' }),
    ],
    allowMetricsFrom: [Peer.podsIn('monitoring', { 'app.kubernetes.io/name': 'prometheus' })],
  },
  redisConfig: { 'notify-keyspace-events': 'Ex' },
  labels: { team: 'orders' },
  verification: {}, // a Job that checks all addresses once
});
app.synth();
