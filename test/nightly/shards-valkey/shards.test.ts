import { testShards } from '../../support/servers/shards-tests';

testShards({ othersOn: 'valkey-9.1' });
