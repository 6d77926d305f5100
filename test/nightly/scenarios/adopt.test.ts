import { expectAdoption } from '../../support/servers/adoption';

const SNAPSHOTS = { redisConfig: { appendonly: 'no', save: '3600 1' } };

test('valkey-8.1 is adopted by valkey-9.1 with every write, to snapshots', () =>
  expectAdoption('valkey-8.1', 'valkey-9.1', 'server', SNAPSHOTS));

test('redis-7.0 is adopted by valkey-8.1 with every write, alone', () =>
  expectAdoption('redis-7.0', 'valkey-8.1', 'server', {}));
