import { testShards } from '../../support/servers/shards-tests';

testShards({ othersOn: 'redis-8.6' });
