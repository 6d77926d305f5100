import type { Consequence } from './consequence';
import { type Manifest, type Pair, titleOf } from './manifest';
import { podNames, replicasOf } from './pods';

/** What an apply leaves on the cluster, with the command that deletes it. */
export function leftovers(gone: readonly Manifest[], pairs: readonly Pair[]): Consequence[] {
  const namespaces = new Set(gone.map(({ metadata }) => metadata.namespace));
  const objects = [...namespaces].map((namespace) => {
    const inNamespace = gone.filter(({ metadata }) => metadata.namespace === namespace);
    return {
      what: inNamespace.map(titleOf).join(', '),
      advice: deletion(
        namespace,
        inNamespace.map(({ kind, metadata }) => `${kind.toLowerCase()}/${metadata.name}`),
      ),
    };
  });
  return [...objects, ...pairs.flatMap(unusedClaims)];
}

/** The claims of removed members. */
function unusedClaims({ before, after }: Pair): Consequence[] {
  const { volumeClaimTemplates = [], persistentVolumeClaimRetentionPolicy: policy } =
    after.spec ?? {};
  if (policy?.whenScaled === 'Delete') return [];
  const claims = podNames(after, replicasOf(after), replicasOf(before)).flatMap((pod) =>
    volumeClaimTemplates.map(({ metadata }) => `persistentvolumeclaim/${metadata.name}-${pod}`),
  );
  if (claims.length === 0) return [];
  return [
    {
      what: 'the data of the removed members',
      advice: `when you no longer need it: ${deletion(after.metadata.namespace, claims)}`,
    },
  ];
}

/** The command that deletes objects. */
export function deletion(namespace: string | undefined, names: readonly string[]): string {
  return `kubectl ${namespace === undefined ? '' : `-n ${namespace} `}delete ${names.join(' ')}`;
}
