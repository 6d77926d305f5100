import { testShards } from '../../support/servers/shards-tests';

testShards('essential');
