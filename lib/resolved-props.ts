import { ifEnabled } from './checks';
import { checkPolicy, resolveSettings } from './configuration';
import { moduleFiles } from './engine';
import { resolveFollow } from './follow';
import { resolveExporters, resolveMetrics } from './metrics';
import { resolveNetwork, resolveServices } from './network';
import {
  resolveExtras,
  resolvePlacement,
  resolvePod,
  resolveResources,
  resolveStorage,
  usableBytes,
} from './pods';
import { resolveProxy } from './proxy';
import type { RedisProps } from './redis-props';
import type { Release } from './release';
import { memberFiles } from './runtime';
import {
  checkCommands,
  checkKnownVulnerability,
  resolveCredentials,
  resolveEncryption,
} from './security';

/**
 * Resolves the props of a release into its settings, before it has any object. Each part is checked with the parts that it
 * depends on, so the order matters.
 *
 * @throws if props are invalid together
 */
export function resolveProps(release: Release, props: RedisProps) {
  const { development } = props;
  const proxyProps = ifEnabled(props.proxy);
  const storage = resolveStorage(props.storage, development);
  const resources = resolveResources(props.resources, development);
  const placement = resolvePlacement(release, props.placement, development);
  const encryption = resolveEncryption(release, props.tls, proxyProps && release.proxyServiceNames);
  const metrics = resolveMetrics(release, encryption, props.pod?.volumes, props.metrics);
  const credentials = resolveCredentials(release, props.auth, {
    exporterKeys: metrics.readableKeys,
    proxy: proxyProps !== undefined,
  });
  const security = { credentials, encryption };
  checkKnownVulnerability(release, encryption);
  const network = resolveNetwork(metrics.enabled || proxyProps !== undefined, props.networkPolicy);
  const pod = resolvePod(release, props.pod);
  const proxy = proxyProps && resolveProxy(release, security, proxyProps, metrics.encrypted);
  const services = resolveServices(release, proxy?.services ?? [], props.services);
  const exporters = resolveExporters(
    release,
    metrics,
    security,
    resources.exporter,
    pod.imagePullPolicy,
  );
  const extras = resolveExtras(props.pod, [...release.ports, ...metrics.ports]);
  const following = resolveFollow(release, encryption, props);
  const parts = [
    credentials.part,
    encryption.part,
    exporters,
    extras,
    ...(following ? [following.part] : []),
  ];
  const settings = resolveSettings({
    release: release.name,
    engine: release.engine,
    exporter: metrics.enabled,
    masterName: release.masterName,
    memoryLimit: resources.memoryLimit,
    volumeSize: usableBytes(storage, resources.ephemeralStorageLimit),
    volumeInMemory: storage.inMemory,
    hasStorageProp: props.storage !== undefined,
    maxmemory: props.maxmemory,
    maxmemoryPolicy: checkPolicy(release.engine, props.maxmemoryPolicy),
    modules: moduleFiles(release.engine, props.modules),
    redisConfig: props.redisConfig,
    sentinelConfig: props.sentinelConfig,
  });
  checkCommands(
    { release: release.name, engine: release.engine, modules: settings.modules },
    credentials.users,
  );
  const persistent = storage.claimTemplate !== undefined;
  const files = {
    ...memberFiles(release, {
      settings,
      security,
      persistent,
      sentinelMemoryLimit: resources.sentinelMemoryLimit,
    }),
    ...following?.files,
  };
  return {
    ...{
      storage,
      resources,
      placement,
      encryption,
      metrics,
      security,
      network,
      pod,
      proxy,
      services,
      following,
    },
    /** What the features add to the pods. */
    parts,
    /** The files of the ConfigMap. */
    files,
  };
}
