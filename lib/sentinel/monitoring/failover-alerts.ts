// The alerts for the master, the Sentinels and the proxies.

import {
  type Alert,
  count,
  DOWN_ALERT,
  FAILOVER_SECONDS,
  MEMBERS,
  METRICS_SERVICE,
  NAMESPACE,
  percentage,
  RELEASE_NAME,
  REPLICAS,
  redisSeries,
  releaseValue,
  serviceSeries,
  THRESHOLD,
} from '../../metrics';
import { SENTINEL_ENDPOINT } from './metrics';

export const sentinelSeries = serviceSeries(METRICS_SERVICE, SENTINEL_ENDPOINT);
const proxySeries = serviceSeries(releaseValue('proxy-metrics-service'));

const MASTER_STATUS = sentinelSeries('redis_sentinel_master_status');
const CONFIG_EPOCH = sentinelSeries('redis_sentinel_master_config_epoch');
export const MASTER_COUNT = `count(${redisSeries('redis_instance_info', 'role="master"')})`;
/** A series from kube-state-metrics for each scheduled member, with the label `node`. */
const PODS = `kube_pod_info{namespace="${NAMESPACE}",pod=~"${RELEASE_NAME}-[0-9]+",node!=""}`;

/** Alerts for the master and the Sentinels. */
export const FAILOVER_ALERTS: Alert[] = [
  DOWN_ALERT,
  {
    name: 'RedisNoMaster',
    severity: 'critical',
    // At least one server responds, but none as master. If none responds, RedisDown fires instead.
    expression: `count(${redisSeries('redis_up')} == 1) unless ${MASTER_COUNT}`,
    seconds: FAILOVER_SECONDS,
    summary: 'no member is responding as master',
    description:
      'Writes fail: there is no master, or it has reached maxclients. The redis container ' +
      'logs show what each member is waiting for.',
  },
  {
    name: 'RedisSeveralMasters',
    when: ['replicas'],
    severity: 'critical',
    expression: `${MASTER_COUNT} > 1`,
    // A demoted member still shows as master until its next scrape.
    seconds: releaseValue('down-after-seconds + 2 * scrape-seconds'),
    summary: '{{ $value }} members claim to be master',
    description: 'Writes to one of them may be lost when it becomes a replica again.',
  },
  {
    name: 'RedisSentinelsDisagree',
    when: ['replicas'],
    severity: 'critical',
    expression: `count(count by (master_address) (${MASTER_STATUS})) > 1`,
    seconds: 120,
    summary: 'the Sentinels report {{ $value }} different masters',
    description: 'Some clients are sent to a member that rejects writes.',
  },
  {
    name: 'RedisQuorumUnreachable',
    when: ['replicas'],
    severity: 'critical',
    expression: `max(${sentinelSeries('redis_sentinel_master_ckquorum_status')}) == 0`,
    seconds: releaseValue('2 * scrape-seconds'),
    summary: 'no Sentinel can reach a majority',
    description: 'If the master fails now, there is no failover.',
  },
  {
    name: 'RedisSentinelMissing',
    when: ['replicas'],
    severity: 'warning',
    expression: `min(${sentinelSeries('redis_sentinel_master_ok_sentinels')}) < ${MEMBERS}`,
    seconds: 600,
    summary: `a Sentinel sees only {{ $value }} of ${MEMBERS} Sentinels`,
    description:
      'The release tolerates fewer failures. Check for a missing pod or a network partition.',
  },
  {
    name: 'RedisMajorityOnOneNode',
    when: ['replicas'],
    unless: ['development'],
    severity: 'warning',
    // Each replica of kube-state-metrics reports every pod, so `max` removes the duplicates.
    expression: `count by (node) (max by (node, pod) (${PODS})) > ${MEMBERS} / 2`,
    seconds: 600,
    summary: `the node {{ $labels.node }} runs {{ $value }} of ${MEMBERS} members`,
    description: 'If it fails, the majority is lost, and there is no failover.',
  },
  {
    name: 'RedisGhostSentinel',
    when: ['replicas'],
    severity: 'warning',
    expression: `max(${sentinelSeries('redis_sentinel_master_sentinels')}) > ${MEMBERS}`,
    seconds: 600,
    summary: `a Sentinel knows {{ $value }} Sentinels instead of ${MEMBERS}`,
    description:
      'Stale Sentinels count toward the majority, so a failover may not get enough votes.',
  },
  {
    name: 'RedisGhostReplica',
    when: ['replicas'],
    severity: 'warning',
    expression: `max(${sentinelSeries('redis_sentinel_master_slaves')}) > ${REPLICAS}`,
    seconds: 600,
    summary: `a Sentinel knows {{ $value }} replicas instead of ${REPLICAS}`,
    description: 'A server outside the release is replicating, or a member was removed.',
  },
  {
    name: 'RedisFailoversFlap',
    when: ['replicas'],
    severity: 'warning',
    // Each failover raises the config epoch. A rolling update causes at most two failovers, so two
    // updates within an hour don't trigger this alert.
    expression: `changes(max(${CONFIG_EPOCH})[1h:${releaseValue('scrape-seconds')}s]) > ${THRESHOLD}`,
    threshold: count(4),
    seconds: 0,
    summary: 'the master changed {{ $value }} times within an hour',
    description:
      'Each change briefly interrupts writes. Check why the masters fail: memory, nodes, ' +
      'slow scripts.',
  },
  {
    name: 'RedisSentinelTilt',
    when: ['replicas'],
    severity: 'warning',
    expression: `max(${sentinelSeries('redis_sentinel_tilt')}) == 1`,
    // In TILT mode, Sentinel stops acting because its timer ran late or its clock jumped. It leaves
    // that mode 30 seconds after the cause is gone, so a single episode does not fire.
    seconds: releaseValue('60 + 2 * scrape-seconds'),
    summary: 'a Sentinel is in TILT mode',
    description:
      'It cannot take part in a failover. Its node is short of CPU, or its clock is jumping.',
  },
];

const PROXY_USAGE =
  `${proxySeries('haproxy_frontend_current_sessions')} / ` +
  proxySeries('haproxy_frontend_limit_sessions');

/** Alerts for the proxies. */
export const PROXY_ALERTS: Alert[] = [
  {
    name: 'RedisProxyWithoutMaster',
    when: ['proxy'],
    severity: 'critical',
    expression: `absent(${proxySeries('haproxy_backend_active_servers', 'proxy="master"')} > 0)`,
    seconds: FAILOVER_SECONDS,
    summary: 'no proxy can find a master that accepts writes',
    description:
      `Writes through the Service ${releaseValue('master-service')} fail. If the release has a ` +
      'master, check the proxy logs.',
  },
  {
    name: 'RedisProxyFull',
    when: ['proxy'],
    severity: 'warning',
    expression: `max by (pod) (${PROXY_USAGE}) > ${THRESHOLD}`,
    threshold: percentage(90),
    seconds: 0,
    summary: '{{ $labels.pod }} is at {{ $value | humanizePercentage }} of its connection limit',
    description:
      'At the limit, new clients hang without an error. Raise proxy.resources.memoryLimit.',
  },
];
