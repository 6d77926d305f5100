import { testShards } from './scenarios';

testShards('essential');
