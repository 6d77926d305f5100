/**
 * The load client: writers that count every acknowledged write, and a read-back that looks for each
 * of them afterwards.
 *
 *     const load = await Load.start({ sentinels, masterName: 'redis', password });
 *     ... break something ...
 *     await load.steady();                // acknowledgements flow again on every connection
 *     const report = await load.finish(); // stops, and reads back from every member
 *     expect(report.lost).toBe(0);
 *     console.log(describeReport('delete pod', report));
 *
 * These rules make the figures reliable:
 * - Every write has a different key. An error, a time-out or a closed connection means "not
 *   acknowledged", and the key is never written again: no write is retried, neither here nor inside
 *   ioredis.
 * - A stall is the time from the last acknowledgement before to the first acknowledgement after,
 *   over all connections; one that is still open when the load is stopped counts up to that moment.
 * - `lost` counts acknowledged keys that the final master does not hold with the value written;
 *   each replica has a separate count, taken after it has caught up with the master.
 *
 * Each writer is one ioredis Sentinel client with the settings of an application: no
 * failoverDetector, a socket time-out, a command time-out.
 *
 * With `nodes` instead of `sentinels`, the writers are ioredis Cluster clients. They repeat a write
 * until it is acknowledged, and also increment counters that must never go back: see target.ts.
 */
export {
  type Address,
  type ConnectionOptions,
  type Credentials,
  openPlainWriter,
  openReconnectingWriter,
  type TlsOptions,
  type Writer,
} from './connection';
export { Ledger } from './ledger';
export { Load, type LoadOptions, type ShardsLoadOptions } from './load';
export { OldKeys } from './old-keys';
export { readBack } from './readback';
export { describeReport, type LoadReport, summarize } from './report';
export { settled } from './settled';
export {
  askingCluster,
  type ClusterNode,
  countSlots,
  parseNodes,
  type ShardsConnection,
  shardsSettled,
} from './shards';
export { field, findMaster } from './topology';
