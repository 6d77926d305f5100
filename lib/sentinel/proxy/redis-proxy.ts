import type { ApiObject } from 'cdk8s';
import { Construct } from 'constructs';
import { createObject, createOptionalObject, textFile, VersionedConfigMap } from '../../core';
import {
  egressTo,
  groupDestination,
  type NetworkSettings,
  serverNetworkPolicy,
} from '../../network';
import { disruptionBudget, type PodSettings } from '../../server';
import type { SentinelRelease } from '../release';
import type { ServicesSettings } from '../services';
import { proxyDeployment } from './deployment';
import { renderHaproxyCfg } from './haproxy-cfg';
import { PROXY_METRICS_PORT, type ProxySettings, proxyDestination } from './proxy';
import { proxyMetricsService, roleService } from './services';

/** What the proxy shares with the members. */
interface SharedSettings {
  readonly release: SentinelRelease;
  readonly pod: PodSettings;
  readonly network: NetworkSettings;
  readonly services: ServicesSettings;
  readonly keepaliveSeconds: number;
}

/** The Kubernetes objects created by the `proxy` prop. */
export class RedisProxy extends Construct {
  /** @internal */
  public static _create(
    scope: Construct,
    id: string,
    proxy: ProxySettings,
    shared: SharedSettings,
  ): RedisProxy {
    return new RedisProxy(scope, id, proxy, shared);
  }

  /** The `<name>-proxy-<hash>` ConfigMap with `haproxy.cfg`. */
  public readonly configMap: ApiObject;
  /** The `<name>-master` Service, for writes. Undefined with `migration`. */
  public readonly masterService?: ApiObject;
  /** The `<name>-replicas` Service, for reads. Undefined with `migration`. */
  public readonly replicasService?: ApiObject;
  /** The `<name>-proxy-metrics` Service. Undefined with `migration`. */
  public readonly metricsService?: ApiObject;
  /** The `<name>-proxy` NetworkPolicy. Undefined if `networkPolicy` is disabled. */
  public readonly networkPolicy?: ApiObject;
  /** The `<name>-proxy` PodDisruptionBudget. Undefined with a single proxy pod. */
  public readonly podDisruptionBudget?: ApiObject;
  /** The `<name>-proxy` Deployment, which is the default child. */
  public readonly deployment: ApiObject;

  private constructor(scope: Construct, id: string, proxy: ProxySettings, shared: SharedSettings) {
    super(scope, id);
    const { release, pod, network, keepaliveSeconds } = shared;
    const { master, replicas, metrics } = shared.services;
    const metadata = release.proxyMetadata(release.proxyName);
    const files = {
      'haproxy.cfg': renderHaproxyCfg(release, proxy, keepaliveSeconds),
      ...(proxy.encryption.hasCaBundle && {
        'run-proxy.sh': textFile('sentinel/proxy', 'run-proxy.sh'),
      }),
    };
    const policy = serverNetworkPolicy(network, metadata, proxyDestination(release), {
      internalClients: [],
      metricsPorts: [PROXY_METRICS_PORT],
      egress: [egressTo(groupDestination(release.group))],
    });
    // Proxies are stateless, so an unready proxy need not block a node drain.
    const budget = disruptionBudget(metadata, release.proxyLabels, {
      unhealthyPodEvictionPolicy: 'AlwaysAllow',
    });

    const configMap = new VersionedConfigMap(this, 'ConfigMap', metadata, files);
    this.configMap = configMap;
    this.masterService = createOptionalObject(
      this,
      'MasterService',
      master && roleService(release, 'master', master),
    );
    this.replicasService = createOptionalObject(
      this,
      'ReplicasService',
      replicas && roleService(release, 'replicas', replicas),
    );
    this.metricsService = createOptionalObject(
      this,
      'MetricsService',
      metrics && proxyMetricsService(release, proxy, metrics),
    );
    this.networkPolicy = createOptionalObject(this, 'NetworkPolicy', policy);
    this.podDisruptionBudget = createOptionalObject(
      this,
      'PodDisruptionBudget',
      proxy.replicas > 1 ? budget : undefined,
    );
    this.deployment = createObject(
      this,
      'Deployment',
      proxyDeployment(release, proxy, pod, configMap.reference),
    );
    this.node.defaultChild = this.deployment;
  }
}
