import { testShards } from '../../integration/shards/scenarios';

testShards({ othersOn: 'valkey-9.1' });
