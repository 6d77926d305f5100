// Checks that a release's objects are small enough for Kubernetes, and for kubectl.

import type { ApiObjectProps } from 'cdk8s';
import type { IConstruct } from 'constructs';
import { findLargestProp } from './checks';
import { findExcess, listManifests, needsServerSideApply } from './kubernetes';
import { redactProp } from './redaction';
import { refuse } from './refusal';

/**
 * Returns a warning if a plain `kubectl apply` would fail.
 *
 * @throws if Kubernetes would refuse an object. The release is then removed from its chart.
 */
export function validateSizes(release: IConstruct, props: object): string[] {
  const largeManifests = listManifests(release).filter(needsServerSideApply);
  if (largeManifests.length === 0) return [];
  const prop = findLargestProp(props);

  for (const manifest of largeManifests) {
    const excess = findExcess(manifest);
    if (excess === undefined) continue;
    release.node.scope?.node.tryRemoveChild(release.node.id);
    refuse({
      prop,
      reason: `makes ${excess.part} of ${titleOf(manifest)} too large for Kubernetes`,
      got: excess.bytes,
      sensitive: false,
      allowed: `at most ${excess.limit} bytes`,
      fix: 'make this setting smaller',
    });
  }
  return [
    `${redactProp(prop)}: makes ${titleOf(largeManifests[0])} too large for a client-side apply; ` +
      'use kubectl apply --server-side, or npx cdk8s-redis-ha apply',
  ];
}

function titleOf({ kind, metadata }: ApiObjectProps): string {
  return `the ${kind} ${metadata?.name}`;
}
