import type { Consequence } from './consequence';
import { isOfRelease, type Manifest, type Pair, pairsOf, releaseOf, titleOf } from './manifest';

/** A release that no longer follows another server: that is right only after its takeover, which the manifests don't tell. */
export function notTakenOver({ before, after }: Pair): Consequence[] {
  if (before.data?.['source.env'] === undefined || after.data?.['source.env'] !== undefined)
    return [];
  return [
    {
      what: `the release ${releaseOf(after)} does not follow another server any more`,
      advice:
        'run take-over.sh before, or it has no master: docs/how-to/move-a-running-redis.md#2-take-over',
    },
  ];
}

/** The objects of others, such as those of a chart, that get the content of a release. */
export function foreignObjects(
  before: readonly Manifest[],
  after: readonly Manifest[],
): Consequence[] {
  const taken = pairsOf(
    before.filter((object) => !isOfRelease(object)),
    after,
  );
  if (taken.length === 0) return [];
  return [
    {
      what: `taken from another owner: ${taken.map((pair) => titleOf(pair.after)).join(', ')}`,
      advice:
        "apply with --server-side --force-conflicts: a plain apply would keep the old owner's selector labels",
    },
  ];
}
