import { type ObjectMetadata, refuse, type StringMap } from '../core';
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
   * @constraint only if the release or its cdk8s chart also has a `namespace`
   */
  readonly namespace?: string;

  /**
   * Labels for Prometheus or Grafana to select the object, often `release: prometheus`.
   *
   * @default - none
   * @limit labels
   */
  readonly labels?: { [key: string]: string };
}

/**
 * The metadata of an object for Prometheus or Grafana.
 *
 * @param prop the path of the prop that creates the object, such as `metrics.alerts`
 * @param suffix what follows the release's name in the object's name
 * @param defaultLabels labels that the user can override
 * @throws if the object has a namespace of its own, but the release has none
 */
export function monitoringMetadata(
  release: Release,
  prop: string,
  props: MonitoringObjectProps,
  suffix = '',
  defaultLabels: StringMap = {},
): ObjectMetadata & { readonly namespace?: string } {
  const metadata = release.metadata(`${release.name}${suffix}`);
  const labels = { ...metadata.labels, ...defaultLabels, ...props.labels };
  const { namespace } = props;
  if (namespace === undefined || namespace === release.namespace) return { ...metadata, labels };

  // Two releases in different namespaces can have the same name, so an object outside the
  // release's namespace gets that namespace as a prefix.
  const releaseNamespace = requireNamespace(
    release,
    `${prop}.namespace`,
    'an object in another namespace must refer to it',
  );
  return { ...metadata, name: `${releaseNamespace}-${metadata.name}`, namespace, labels };
}

/**
 * Returns the release's namespace, for a prop that cannot work without it.
 *
 * @param reason why the prop needs the namespace
 * @throws if the namespace is unknown
 */
export function requireNamespace(release: Release, prop: string, reason: string): string {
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
