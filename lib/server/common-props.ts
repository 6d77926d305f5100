import type { Size } from 'cdk8s';
import type { HINTS } from '../core';
import type { MaxmemoryPolicy } from './configuration';
import type { RedisPodProps } from './pods';
import type { ReleaseProps } from './release';
import type { Auth, Tls } from './security';

/** The settings that are the same for every kind of release. */
export interface CommonRedisProps extends ReleaseProps {
  /**
   * Whether to use defaults for local development and tests. Members request less CPU, memory and
   * disk, and share a node rather than wait for one. Props that you set explicitly still apply.
   *
   * @default false
   */
  readonly development?: boolean;

  /**
   * Each member's `maxmemory` directive, as a Kubernetes quantity: `512Mi`. It covers the data
   * and the replication backlog. A value above the default causes a warning. If you set a volume
   * size but no memory limit, the default is reduced to fit the volume.
   *
   * @default - half the memory limit minus 8Mi, plus the backlog: 536Mi with a limit of 1Gi
   * @constraint at least 13Mi; at most about two thirds of the memory limit, and small enough for
   * the volume, if you set them
   * @see https://redis.io/docs/latest/develop/reference/eviction/
   */
  readonly maxmemory?: Size | string;

  /**
   * The eviction policy that applies when memory usage reaches `maxmemory`. A policy that evicts
   * also turns on active defragmentation, unless `redisConfig` sets `activedefrag`.
   *
   * @default MaxmemoryPolicy.NOEVICTION
   * @see https://redis.io/docs/latest/develop/reference/eviction/
   */
  readonly maxmemoryPolicy?: MaxmemoryPolicy;

  /**
   * Authentication: a single password, ACL users with separate permissions (`Auth.acl()`), or none.
   * Passwords are read from Secrets.
   *
   * @default - Auth.fromSecret(): the `redis-password` key of the Secret named after the release
   * @see https://redis.io/docs/latest/operate/oss_and_stack/management/security/acl/
   */
  readonly auth?: Auth;

  /**
   * TLS for all connections, including those between members, and where the certificate comes from.
   *
   * @default Tls.none()
   * @see https://redis.io/docs/latest/operate/oss_and_stack/management/security/encryption/
   */
  readonly tls?: Tls;

  /**
   * Pod customization: metadata, image pulls, security context, volumes and extra containers.
   *
   * @default - none
   */
  readonly pod?: RedisPodProps;

  /**
   * @deprecated Not a prop: the type says what to write instead.
   * @jsii ignore
   */
  readonly password?: typeof HINTS.auth;

  /**
   * @deprecated Not a prop: the type says what to write instead.
   * @jsii ignore
   */
  readonly persistence?: typeof HINTS.storage;
}
