import {
  ENDPOINT_LABEL,
  ifEnabled,
  type ObjectMetadata,
  RELEASE_LABEL,
  type ReplicaGroup,
} from '../core';
import { Release, type ReleaseProps, type Tls } from '../server';
import { type FailoverSettings, resolveFailover } from './failover';
import type { FailoverProps } from './failover-props';

export const SENTINEL_PORT = 26379;

/** The props of `Redis` that `SentinelRelease` reads. */
export interface SentinelReleaseProps extends ReleaseProps {
  readonly members?: number;
  readonly development?: boolean;
  readonly masterName?: string;
  readonly failover?: FailoverProps;
  readonly tls?: Tls;
  readonly passwordlessDiscovery?: boolean;
  readonly proxy?: { readonly enabled?: boolean };
  readonly services?: {
    readonly master?: { readonly name?: string };
    readonly clientRedisPort?: boolean;
  };
  readonly migration?: object;
}

/** The names, ports and basic settings of a release whose master the Sentinels elect. */
export class SentinelRelease extends Release {
  public readonly sentinelPort = SENTINEL_PORT;
  /** The proxy's read port. Its write port is the Redis port. */
  public readonly proxyReplicasPort = 6380;
  /** The ports to which members and clients connect. */
  public readonly ports: number[];
  /**
   * Whether the `<name>` Service has the Redis port. With Sentinel, that is only on request: it
   * leads to replicas too, which accept a `PUBLISH` that then reaches almost nobody.
   */
  public readonly hasClientRedisPort: boolean;
  /** The ports of the `<name>` Service. */
  public readonly clientPorts: ReplicaGroup['ports'];
  /** The proxy pods' selector labels. */
  public readonly proxyLabels = this.componentLabels('proxy');

  /**
   * The labels by which the Service for writes selects its pods: the one server, or the proxies.
   * Both carry them, so the Service has an endpoint throughout the growth from one to the other.
   */
  public readonly masterEndpointLabels = {
    [RELEASE_LABEL]: this.name,
    [ENDPOINT_LABEL]: 'master',
  };

  public readonly members: number;
  /** False with one member, which is a plain server. */
  public readonly hasSentinel: boolean;
  /** Whether a failover makes all clients repeat their TLS handshakes at once. */
  public readonly hasSentinelWithTls: boolean;
  /** The members' names in ordinal order. Each is also the name of a pod and a Service. */
  public readonly memberNames: string[];
  /** The master and its replicas. This is the only entry of `groups`. */
  public readonly group: ReplicaGroup;
  public readonly groups: readonly ReplicaGroup[];
  public readonly masterName: string;
  /** The name of the Service for writes. */
  public readonly masterServiceName: string;
  public readonly failover: FailoverSettings;
  public readonly passwordlessDiscovery: boolean;
  public readonly hasProxy: boolean;
  /** Whether one host name always leads to the master: that of the one server, or of a proxy. */
  public readonly hasMasterService: boolean;
  public readonly development: boolean;
  /** Whether `migration` is set, so that all members replicate from an external server. */
  public readonly isMigrating: boolean;

  /** @throws if the name or a failover setting is invalid */
  public constructor(id: string, namespace: string | undefined, props: SentinelReleaseProps) {
    super('sentinel', id, namespace, props);
    const { name, selectorLabels } = this;
    this.members = props.members ?? 3;
    this.hasSentinel = this.members > 1;
    this.memberNames = Array.from({ length: this.members }, (_, ordinal) => `${name}-${ordinal}`);
    const ports = {
      'tcp-redis': this.redisPort,
      ...(this.hasSentinel && { 'tcp-sentinel': this.sentinelPort }),
    };
    this.ports = Object.values(ports);
    this.hasClientRedisPort = props.services?.clientRedisPort === true || !this.hasSentinel;
    this.clientPorts = this.hasClientRedisPort ? ports : { 'tcp-sentinel': this.sentinelPort };
    this.group = { name, memberNames: this.memberNames, selectorLabels, ports };
    this.groups = [this.group];
    this.masterName = props.masterName ?? name;
    this.masterServiceName = props.services?.master?.name ?? `${name}-master`;
    this.hasSentinelWithTls = this.hasSentinel && (props.tls?._isEnabled ?? false);
    this.failover = resolveFailover(this.members, props.failover, this.hasSentinelWithTls);
    this.passwordlessDiscovery = props.passwordlessDiscovery ?? false;
    this.hasProxy = ifEnabled(props.proxy) !== undefined;
    this.hasMasterService = this.hasProxy || !this.hasSentinel;
    this.development = props.development ?? false;
    this.isMigrating = props.migration !== undefined;
  }

  /**
   * The name of the members' NetworkPolicy and PodDisruptionBudget. A migration adds a suffix,
   * because the old server may still need objects of these kinds that have the release's name. For
   * example, a release named `redis` uses `redis-migration` until the migration ends.
   */
  public get policyName(): string {
    return this.isMigrating ? `${this.name}-migration` : this.name;
  }

  /** The name of the proxy's Deployment and ConfigMap. */
  public get proxyName(): string {
    return `${this.name}-proxy`;
  }

  public get proxyMetricsServiceName(): string {
    return `${this.proxyName}-metrics`;
  }

  /** The name of the Service for reads. */
  public get replicasServiceName(): string {
    return `${this.name}-replicas`;
  }

  /** The names of the proxy's Services. */
  public get proxyServiceNames(): string[] {
    return [this.masterServiceName, this.replicasServiceName, this.proxyMetricsServiceName];
  }

  /** The metadata for one of the proxy's objects. */
  public proxyMetadata(name: string): ObjectMetadata {
    return { ...this.metadata(name), labels: { ...this.labels, ...this.proxyLabels } };
  }
}
