// Refuses two releases in one app whose objects would overwrite each other.

import { ApiObject, type App } from 'cdk8s';
import { mayShareNamespace, refuse } from '../../lib/internal';
import type { Release } from './kinds';

/** The release that uses a name, and the namespace in which it does. */
interface Owner {
  readonly release: string;
  readonly namespace: string | undefined;
}

/** For each app, the owners by kind and name, such as `Service redis-master` or `release redis`. */
const ownersByApp = new WeakMap<App, Map<string, Owner[]>>();

/**
 * Records the names that a release uses in an app. Synth would find a conflict too, but only after
 * the position in the file is lost.
 *
 * @throws if an earlier release uses one of the names. For example, a release `redis` with a proxy
 *   has a Service `redis-master`, and so does a release `redis-master`.
 */
export function claimNames(app: App, redis: Release): void {
  const owners = ownersByApp.get(app) ?? new Map<string, Owner[]>();
  ownersByApp.set(app, owners);
  const objects = redis.node.findAll().filter(ApiObject.isApiObject) as ApiObject[];
  const claims = [
    { kindAndName: `release ${redis.name}`, namespace: redis.configMap.metadata.namespace },
    ...objects.map(({ kind, name, metadata }) => ({
      kindAndName: `${kind} ${name}`,
      namespace: metadata.namespace,
    })),
  ];
  for (const { kindAndName, namespace } of claims) {
    const earlierOwners = owners.get(kindAndName) ?? [];
    const earlierOwner = earlierOwners.find((owner) =>
      mayShareNamespace(owner.namespace, namespace),
    );
    const owner = { release: redis.name, namespace };
    if (earlierOwner) refuseConflict(kindAndName, owner, earlierOwner);
    owners.set(kindAndName, [...earlierOwners, owner]);
  }
}

function refuseConflict(kindAndName: string, owner: Owner, earlierOwner: Owner): never {
  const isSameNamespace = owner.namespace === earlierOwner.namespace;
  const where = isSameNamespace ? 'in this namespace' : 'that may go to the same namespace';
  const conflict =
    owner.release === earlierOwner.release
      ? `another release ${where} has this name`
      : `the release ${earlierOwner.release} also has a ${kindAndName}`;
  return refuse({
    prop: 'name',
    reason: `${conflict}, and one would overwrite the other`,
    got: owner.release,
    allowed: 'releases whose objects have different names',
    fix: isSameNamespace
      ? 'give one of them another name or namespace'
      : 'give both a namespace, or one of them another name',
  });
}
