// Reads from a pod's variables how it connects to a release.

import type { EnvVar } from 'kubernetes-types/core/v1';
import { REDIS_PORT } from '../../../lib/internal';
import { allContainers, findByName, type Pod, type Service } from '../../kube';
import { withoutDuplicates } from '../../lists';
import { type InstalledRelease, parseAddresses } from '../../release';
import { selectTopology } from '../../topology';

export interface ClientSettings {
  /** The client needs any one of them. */
  readonly services: readonly Service[];
  readonly port: number;
  readonly user: string;
  /** Undefined if no variable beside the address has one. */
  readonly password?: EnvVar;
}

/** What the names of an address and its siblings begin with: `CACHE_REDIS_` of `CACHE_REDIS_HOST`. */
const STEM = /^.*REDIS_/;

/** One for each address in the pod's variables that is a Service of the release. */
export function readClientSettings(
  pod: Pod,
  release: InstalledRelease,
  services: readonly Service[],
): ClientSettings[] {
  const settings = allContainers(pod.spec).flatMap(({ env = [] }) =>
    env.flatMap(({ name, value = '' }) => {
      if (!selectTopology(release.descriptor).addressVariable.test(name)) return [];
      const addresses = parseAddresses(value, pod.metadata.namespace);
      const named = addresses
        .filter(({ namespace }) => namespace === release.namespace)
        .flatMap(({ service }) => findByName(services, service) ?? []);
      if (named.length === 0) return [];
      const [{ port }] = addresses;
      const stem = STEM.exec(name)?.[0];
      const sibling = (suffix: string) => env.find((other) => other.name === stem + suffix);
      return {
        services: named,
        port: Number(port ?? sibling('PORT')?.value ?? REDIS_PORT),
        user: sibling('USERNAME')?.value ?? 'default',
        password: sibling('PASSWORD'),
      };
    }),
  );
  return withoutDuplicates(settings);
}
