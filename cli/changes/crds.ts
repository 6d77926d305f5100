import { CommandError } from '../errors';
import type { Kubectl, KubeObject } from '../kube';
import { listSupportedKinds } from '../release';

/** Who installs the CRDs of each API group. */
const OPERATORS = {
  'monitoring.coreos.com': 'the Prometheus Operator',
  'cert-manager.io': 'cert-manager',
};

/** Checks that the cluster has the CRDs that the manifests need. */
export async function checkCrds(kubectl: Kubectl, manifests: readonly KubeObject[]) {
  for (const [group, operator] of Object.entries(OPERATORS)) {
    const customResources = manifests.filter(({ apiVersion }) =>
      apiVersion.startsWith(`${group}/`),
    );
    if (customResources.length === 0) continue;
    const known: string[] = await listSupportedKinds(kubectl);
    // The list has names such as `certificates.cert-manager.io`, for the kind `Certificate`.
    const unknown = customResources.find(
      ({ kind }) => !known.includes(`${kind.toLowerCase()}s.${group}`),
    );
    if (unknown)
      throw new CommandError(
        `the cluster has no CRD for ${unknown.kind}; install ${operator}, or remove the ` +
          'setting that needs it',
      );
  }
}
