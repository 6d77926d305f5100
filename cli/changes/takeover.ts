// Warns about Services of another owner, such as a Helm chart, that the manifests take over.

import type { ServiceSpec } from 'kubernetes-types/core/v1';
import { filterKind, hasReleaseLabel, type KubeObject, pairObjects, qualifiedTitle } from '../kube';

/** The fields that decide who reaches a Service, or which pods answer, with their defaults. */
const DEFAULTS: [keyof ServiceSpec, unknown][] = [
  ['type', 'ClusterIP'],
  ['externalIPs', undefined],
  ['publishNotReadyAddresses', false],
  ['internalTrafficPolicy', 'Cluster'],
];

const listPorts = ({ ports = [] }: ServiceSpec) =>
  ports.map(({ port, protocol = 'TCP' }) => `port: ${port}/${protocol}`);

/** The settings of a live Service that are not defaults, and that the manifest does not replace. */
function listKeptSettings(live: ServiceSpec, manifest: ServiceSpec): string[] {
  const fields: string[] = [];
  for (const [field, defaultValue] of DEFAULTS) {
    const value = live[field] ?? defaultValue;
    if (value !== defaultValue && manifest[field] === undefined) fields.push(`${field}: ${value}`);
  }
  const ports = listPorts(live).filter((port) => !listPorts(manifest).includes(port));
  return [...fields, ...ports];
}

/**
 * Describes the settings that another owner's Services keep when the manifests take them over. Even
 * a forced server-side apply leaves the fields that a manifest does not set. For example, a chart's
 * Service keeps `type: LoadBalancer` if the manifest has no `type`.
 *
 * @param manifests as in the file: the result of a dry run already includes those settings
 */
export function findKeptServiceSettings(
  installed: readonly KubeObject[],
  manifests: readonly KubeObject[],
): string[] {
  const foreign = filterKind(installed, 'Service').filter((service) => !hasReleaseLabel(service));
  return pairObjects(foreign, filterKind(manifests, 'Service')).flatMap(({ before, after }) => {
    const kept = listKeptSettings(before.spec ?? {}, after.spec);
    if (kept.length === 0) return [];
    return (
      `The ${qualifiedTitle(after)} may keep settings that are not in the file ` +
      `(${kept.join(', ')}). They can expose the new pods, or send clients to the wrong ones. ` +
      'Remove them with kubectl edit, unless you need them.'
    );
  });
}
