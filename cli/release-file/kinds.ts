import { Redis, RedisCluster } from '../../lib';
import { refuse, refuseUnsupported } from '../../lib/internal';
import { type Fields, STRUCTS } from '../../tables/props';

/** The constructs that a release file can describe, by the value of `kind`. */
export const KINDS = { Redis, RedisCluster };

export type Kind = keyof typeof KINDS;

/** An instance of one of those constructs. */
export type Release = InstanceType<(typeof KINDS)[Kind]>;

const KIND_NAMES = Object.keys(KINDS) as Kind[];

/** The types of a kind's props. */
export function propTypes(kind: Kind): Fields {
  return STRUCTS[`${kind}Props`];
}

/**
 * Returns a file's `kind`, which is `Redis` by default.
 *
 * @throws if there is no such kind
 */
export function parseKind(kind: unknown = 'Redis'): Kind {
  const known = KIND_NAMES.find((name) => name === kind);
  if (known !== undefined) return known;
  return refuse({
    prop: 'kind',
    reason: 'not one of the choices',
    got: kind,
    allowed: KIND_NAMES.join(', '),
    fix: 'write Redis for one master or RedisCluster for shards, whichever engine you use',
  });
}

/** @throws if the prop belongs only to the other kind, such as `shards` in a `Redis` */
export function checkPropSuitsKind(kind: Kind, prop: string, got: unknown): void {
  // The library has its own list of the `Redis` props that a `RedisCluster` does not support.
  if (kind === 'RedisCluster') refuseUnsupported({ [prop]: got });
  else if (Object.hasOwn(propTypes('RedisCluster'), prop))
    refuse({
      prop,
      reason: 'only a release with shards has this field',
      got,
      allowed: 'only with kind: RedisCluster',
      fix: 'add kind: RedisCluster to a new release, or leave the field out',
    });
}
