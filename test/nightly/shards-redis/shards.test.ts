import { testShards } from '../../integration/shards/scenarios';

testShards({ othersOn: 'redis-8.6' });
