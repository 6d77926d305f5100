import type { ServiceSpec } from 'kubernetes-types/core/v1';
import { filterKind, isOfRelease, type KubeObject, pairObjects } from '../../kube';

/** The fields that decide who reaches a Service, or which pods answer, with their defaults. */
const DEFAULTS: [keyof ServiceSpec, unknown][] = [
  ['type', 'ClusterIP'],
  ['externalIPs', undefined],
  ['publishNotReadyAddresses', false],
  ['internalTrafficPolicy', 'Cluster'],
];

const listPorts = ({ ports = [] }: ServiceSpec) =>
  ports.map(({ port, protocol = 'TCP' }) => `port: ${port}/${protocol}`);

/**
 * Describes the settings that another owner's Services keep when the manifests take them over. Even
 * a forced server-side apply leaves the fields that a manifest does not set.
 *
 * @param manifests as in the file: the result of a dry run already includes those settings
 */
export function keptServiceFields(
  installed: readonly KubeObject[],
  manifests: readonly KubeObject[],
): string[] {
  const foreign = filterKind(installed, 'Service').filter((each) => !isOfRelease(each));
  return pairObjects(foreign, filterKind(manifests, 'Service')).flatMap(({ before, after }) => {
    const [live, wanted] = [before.spec ?? {}, after.spec];
    const kept = [
      ...DEFAULTS.filter(
        ([key, usual]) => wanted[key] === undefined && (live[key] ?? usual) !== usual,
      ).map(([key]) => `${key}: ${live[key]}`),
      ...listPorts(live).filter((port) => !listPorts(wanted).includes(port)),
    ];
    if (kept.length === 0) return [];
    return (
      `The Service ${after.metadata.name} would keep settings that are not in the file ` +
      `(${kept.join(', ')}). They can expose the new pods, or send clients to the wrong ones. ` +
      'Remove them with kubectl edit, unless you need them.'
    );
  });
}
