import { ApiObject } from 'cdk8s';
import { Construct } from 'constructs';
import { type NetworkSettings, proxyNetworkPolicy, type ServicesSettings } from '../network';
import { disruptionBudget, type PodSettings } from '../pods';
import type { Release } from '../release';
import { versionedConfigMap } from '../runtime';
import type { SecuritySettings } from '../security';
import { proxyDeployment } from './deployment';
import { haproxyCfg } from './haproxy-cfg';
import type { ProxySettings } from './proxy';
import { masterService, proxyMetricsService, replicasService } from './services';

/** The objects of the proxy of a release. */
export interface ProxyObjects {
  /** The ConfigMap `<name>-proxy-...` with `haproxy.cfg`. Its name ends with a hash of the file. */
  readonly configMap: ApiObject;
  /** The Service `<name>-master` for writes. */
  readonly masterService: ApiObject;
  /** The Service `<name>-replicas` for reads. */
  readonly replicasService: ApiObject;
  /** The Service `<name>-proxy-metrics`. */
  readonly metricsService: ApiObject;
  /**
   * The NetworkPolicy `<name>-proxy`.
   *
   * @default - undefined if it is disabled
   */
  readonly networkPolicy?: ApiObject;
  /** The Deployment `<name>-proxy`. */
  readonly deployment: ApiObject;
  /**
   * The PodDisruptionBudget `<name>-proxy`.
   *
   * @default - undefined with one proxy
   */
  readonly podDisruptionBudget?: ApiObject;
}

/** The inputs of the objects, besides the release and the proxy. */
export interface ProxyObjectSettings {
  readonly pod: PodSettings;
  readonly security: SecuritySettings;
  readonly network: NetworkSettings;
  readonly services: ServicesSettings;
}

/** Defines the objects of the proxy. */
export function proxyObjects(
  scope: Construct,
  release: Release,
  proxy: ProxySettings,
  inputs: ProxyObjectSettings,
): ProxyObjects {
  const proxies = new Construct(scope, 'Proxy');
  const files = {
    'haproxy.cfg': haproxyCfg(release, proxy, inputs.services.metrics.spec?.ipFamilies),
  };
  const configMap = versionedConfigMap(
    proxies,
    'ConfigMap',
    release.proxyMetadata(release.proxyName),
    files,
  );
  const { network, services } = inputs;
  const clientPorts = [proxy.masterPort, proxy.replicasPort];
  return {
    configMap: configMap.object,
    masterService: new ApiObject(proxies, 'MasterService', masterService(release, services)),
    replicasService: new ApiObject(proxies, 'ReplicasService', replicasService(release, services)),
    metricsService: new ApiObject(
      proxies,
      'MetricsService',
      proxyMetricsService(release, proxy, services.metrics),
    ),
    networkPolicy: network.enabled
      ? new ApiObject(
          proxies,
          'NetworkPolicy',
          proxyNetworkPolicy(release, network, clientPorts, [proxy.metricsPort]),
        )
      : undefined,
    podDisruptionBudget:
      proxy.replicas > 1
        ? new ApiObject(
            proxies,
            'PodDisruptionBudget',
            // A proxy has no data, so one that is not ready blocks no drain.
            disruptionBudget(release.proxyMetadata(release.proxyName), release.proxyLabels, {
              unhealthyPodEvictionPolicy: 'AlwaysAllow',
            }),
          )
        : undefined,
    deployment: new ApiObject(
      proxies,
      'Deployment',
      proxyDeployment(release, proxy, { ...inputs, configMapName: configMap.name }),
    ),
  };
}
