import { refuse, type StringMap } from '../core';
import type { Release } from '../server';

/**
 * Settings common to Prometheus and Grafana objects. Both tools often watch only their own
 * namespace.
 */
export interface MonitoringObjectProps {
  /**
   * Whether to create the object.
   *
   * @default true
   */
  readonly enabled?: boolean;

  /**
   * The object's namespace. If it differs from the release's namespace, the object is named
   * `<release namespace>-<name>`, as in `shop-redis`.
   *
   * @default - the release's namespace
   * @limit namespace
   * @constraint only if the cdk8s chart or release file also sets its own `namespace`
   */
  readonly namespace?: string;

  /**
   * Labels for Prometheus or Grafana to select the object, often `release: prometheus`.
   *
   * @default - only the release's labels
   * @limit labels
   */
  readonly labels?: { [key: string]: string };
}

/**
 * The metadata of an object for Prometheus or Grafana.
 *
 * @param path the path of the prop
 * @param suffix the name suffix
 * @param defaults labels that the user can change
 * @throws if the namespace of the release is unknown and needed
 */
export function monitoringMetadata(
  release: Release,
  path: string,
  props: MonitoringObjectProps,
  suffix = '',
  defaults: StringMap = {},
) {
  const labels = props.labels ?? {};
  const metadata = release.metadata(`${release.name}${suffix}`);
  const all = { ...metadata.labels, ...defaults, ...labels };
  if (props.namespace === undefined) return { ...metadata, labels: all };
  const namespace = props.namespace;
  const releaseNamespace = knownNamespace(
    release,
    `${path}.namespace`,
    'an object in another namespace must refer to it',
  );
  if (namespace === releaseNamespace) return { ...metadata, labels: all };
  return { ...metadata, name: `${releaseNamespace}-${metadata.name}`, namespace, labels: all };
}

/**
 * The release's namespace.
 *
 * @throws if the chart has none
 */
export function knownNamespace(release: Release, prop: string, reason: string): string {
  if (release.namespace !== undefined) return release.namespace;
  return refuse({
    prop,
    reason: `the release's namespace is unknown, and ${reason}`,
    allowed: 'a release with a namespace',
    fix: "give it one, like { namespace: 'shop' }",
  });
}

/** The name of the Redis exporter's port, which Prometheus uses as the `endpoint` label. */
export const REDIS_ENDPOINT = 'http-metrics';
