import { testFaults } from '../../support/servers/fault-tests';

describe('valkey-9.1', () => testFaults('valkey-9.1'));
