// Five shards, each with a master and a replica. Clients must support cluster mode. The engine is
// Valkey 9.1, because Redis 8.2 lacks atomic slot migration.
import { App, Chart } from 'cdk8s';
import { RedisCluster } from 'cdk8s-redis-ha';

const app = new App();
const chart = new Chart(app, 'cache', { namespace: 'shop' });
new RedisCluster(chart, 'cache', {
  shards: 5,
  resources: { redis: { memoryLimit: '2Gi' } }, // for each member
});
app.synth();
