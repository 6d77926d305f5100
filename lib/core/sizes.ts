// Checks that a release's objects are small enough for Kubernetes, and for kubectl.

import type { ApiObjectProps } from 'cdk8s';
import type { IConstruct } from 'constructs';
import { findLargestProp } from './checks';
import { listManifests, measureParts, needsServerSideApply } from './kubernetes';
import { redactProp } from './redaction';
import { refuse } from './refusal';

/** The paths of the props that each part of an object is made from. */
const SOURCES = {
  files: /^(auth|\w+Config|metrics\.alerts)\b/,
  annotations: /annotations\b/i,
  manifest: /^(?!\w+Config\b)/,
};

/**
 * Returns a warning if a plain `kubectl apply` would fail.
 *
 * @throws if Kubernetes would refuse an object. The release is then removed from its chart.
 */
export function validateSizes(release: IConstruct, props: object): string[] {
  const largeManifests = listManifests(release).filter(needsServerSideApply);
  if (largeManifests.length === 0) return [];

  for (const manifest of largeManifests) {
    const excess = measureParts(manifest).find(({ bytes, limit }) => bytes > limit);
    if (excess === undefined) continue;
    release.node.scope?.node.tryRemoveChild(release.node.id);
    refuse({
      prop: findLargestProp(props, SOURCES[excess.name]),
      reason: `makes the ${excess.name} of ${titleOf(manifest)} too large for Kubernetes`,
      got: excess.bytes,
      sensitive: false,
      allowed: `at most ${excess.limit} bytes`,
      fix: 'make this setting smaller',
    });
  }

  const [manifest] = largeManifests;
  const [files, , whole] = measureParts(manifest);
  const mainPart = files.bytes > whole.bytes / 2 ? files : whole;
  const prop = redactProp(findLargestProp(props, SOURCES[mainPart.name]));
  return [
    `${prop}: makes ${titleOf(manifest)} too large for a client-side apply; use kubectl apply ` +
      '--server-side, or npx cdk8s-redis-ha apply',
  ];
}

function titleOf({ kind, metadata }: ApiObjectProps): string {
  return `the ${kind} ${metadata?.name}`;
}
