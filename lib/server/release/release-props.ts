import type { Engine } from '../engine';
import type { FailoverProps } from './failover-props';

/** A release's core settings: name, member count, engine and failover behavior. */
export interface ReleaseProps {
  /**
   * The release name. The names of the release's objects begin with it.
   *
   * @default - the construct ID (`SessionCache` becomes `session-cache`), or `redis` in a release
   * file
   * @constraint a DNS label that begins with a letter, at most 52 characters
   */
  readonly name?: string;

  /**
   * The number of members. Each member is a pod with a Redis or Valkey server and a Sentinel.
   *
   * @default 3
   * @constraint 1, 3, 5, 7 or 9
   */
  readonly members?: number;

  /**
   * The Redis or Valkey version and image. Before you change it, see
   * docs/how-to/operate.md#change-the-engine. Valkey cannot read data from Redis 7.4 or newer.
   *
   * @constraint when you change the engine, the new one must be able to read the existing data
   * @default Engine.redis('8.2.11')
   */
  readonly engine?: Engine;

  /**
   * A Docker Hub mirror for the release's images, including HAProxy and rclone. For example,
   * `registry.example.com/mirror` turns `docker.io/library/redis:8.2.11` into
   * `registry.example.com/mirror/library/redis:8.2.11`. Images from other registries, and the
   * images of your own containers, are not affected.
   *
   * @default - docker.io
   * @constraint a host with an optional path; no scheme or trailing slash
   * @see https://kubernetes.io/docs/concepts/containers/images/
   */
  readonly imageRegistry?: string;

  /**
   * The Sentinel master name, which clients use to discover the master. Keep it unique: the
   * Sentinels of two releases with the same master name could mistake each other for peers. That is
   * why the default is not the usual `mymaster`.
   *
   * @default - the release name
   * @constraint letters, digits, dots, dashes and underscores
   * @see https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/
   */
  readonly masterName?: string;

  /**
   * Failover timing, and the conditions under which the master stops accepting writes.
   *
   * @default - failover starts after 4 seconds without a response
   */
  readonly failover?: FailoverProps;

  /**
   * Labels for all of the release's objects, including pods.
   *
   * @default - only the labels that the release sets
   * @constraint not the `app.kubernetes.io/...` labels that the release sets
   * @see https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/
   */
  readonly labels?: { [key: string]: string };

  /**
   * Annotations for all of the release's objects, including pods.
   *
   * @default - only the annotations that the release sets
   * @see https://kubernetes.io/docs/concepts/overview/working-with-objects/annotations/
   */
  readonly annotations?: { [key: string]: string };
}
