import { ApiObject, type App } from 'cdk8s';
import { mayShareNamespace, refuse } from '../../lib/internal';
import type { Release } from './kinds';

/** The release that uses a name, and the namespace in which it does. */
interface Owner {
  readonly release: string;
  readonly namespace: string | undefined;
}

/** For each app, the owners of each title, such as `Service redis-master` or `release redis`. */
const ownersByApp = new WeakMap<App, Map<string, Owner[]>>();

/**
 * Finds the conflicts that synth would, while the position in the file is still known. For example,
 * `redis` with a proxy has a Service `redis-master`, and so has a release `redis-master`.
 */
export function checkNamesAreFree(app: App, redis: Release): void {
  const owners = ownersByApp.get(app) ?? new Map<string, Owner[]>();
  ownersByApp.set(app, owners);
  const objects = redis.node.findAll().filter(ApiObject.isApiObject) as ApiObject[];
  const uses = [
    { title: `release ${redis.name}`, namespace: redis.configMap.metadata.namespace },
    ...objects.map(({ kind, name, metadata }) => ({
      title: `${kind} ${name}`,
      namespace: metadata.namespace,
    })),
  ];
  for (const { title, namespace } of uses) {
    const earlier = owners.get(title) ?? [];
    const rival = earlier.find((owner) => mayShareNamespace(owner.namespace, namespace));
    const owner = { release: redis.name, namespace };
    if (rival) refuseConflict(title, owner, rival);
    owners.set(title, [...earlier, owner]);
  }
}

function refuseConflict(title: string, owner: Owner, rival: Owner): never {
  const isCertain = owner.namespace === rival.namespace;
  const where = isCertain ? 'in this namespace' : 'that may go to the same namespace';
  const conflict =
    owner.release === rival.release
      ? `another release ${where} has this name`
      : `the release ${rival.release} also has a ${title}`;
  return refuse({
    prop: 'name',
    reason: `${conflict}, and one would overwrite the other`,
    got: owner.release,
    allowed: 'releases whose objects have different names',
    fix: isCertain
      ? 'give one of them another name or namespace'
      : 'give both a namespace, or one of them another name',
  });
}
