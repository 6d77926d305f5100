import { isOfRelease, type Manifest, pairsOf, type Spec } from '../../kube/manifest';

/** The fields that decide who reaches a Service, or which pods answer, with their defaults. */
const DEFAULTS = {
  type: 'ClusterIP',
  externalIPs: undefined,
  publishNotReadyAddresses: false,
  internalTrafficPolicy: 'Cluster',
};

const portsOf = (spec: Spec): string[] =>
  (spec.ports ?? []).map(({ port, protocol = 'TCP' }: Spec) => `port: ${port}/${protocol}`);

/**
 * Describes the settings that another owner's Services keep when the manifests take them over. Even
 * a forced server-side apply leaves the fields that a manifest does not set.
 *
 * @param manifests as in the file: the result of a dry run already includes those settings
 */
export function keptServiceFields(
  installed: readonly Manifest[],
  manifests: readonly Manifest[],
): string[] {
  const foreign = installed.filter((each) => each.kind === 'Service' && !isOfRelease(each));
  return pairsOf(foreign, manifests).flatMap(({ before, after }) => {
    const [live, wanted] = [before.spec ?? {}, after.spec ?? {}];
    const fields = Object.entries(DEFAULTS)
      .filter(([key, usual]) => wanted[key] === undefined && (live[key] ?? usual) !== usual)
      .map(([key]) => `${key}: ${live[key]}`);
    const kept = [...fields, ...portsOf(live).filter((port) => !portsOf(wanted).includes(port))];
    if (kept.length === 0) return [];
    return `The Service ${after.metadata.name} would keep settings that are not in the file (${kept.join(', ')}). They can expose the new pods, or send clients to the wrong ones. Remove them with kubectl edit, unless you need them.`;
  });
}
