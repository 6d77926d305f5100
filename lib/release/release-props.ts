import type { Engine } from '../engine';
import type { FailoverProps } from './failover-props';

/** The identity of a release: its name, its members, its server, and when another member becomes master. */
export interface ReleaseProps {
  /**
   * The name of the release. The names of its objects are this name and a fixed suffix. They are API: they do not
   * change between versions.
   *
   * @default - the id of the construct: `SessionCache` becomes `session-cache`; in a release file `redis`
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
   * The server: Redis or Valkey, its version and its image. An engine does not read the data of every other engine: see
   * docs/how-to/operate.md.
   *
   * @constraint for an installed release, an engine that reads its data: Valkey does not read the data of Redis 7.4 or
   * newer
   * @default Engine.redis('8.2.11')
   */
  readonly engine?: Engine;

  /**
   * A mirror of Docker Hub. Nodes pull the images of the server and the exporter from this registry instead of Docker
   * Hub: `registry.example.com/mirror/library/redis:8.2.11` instead of `docker.io/library/redis:8.2.11`. Images of other
   * registries, and images of the containers that you add, do not change.
   *
   * @default - none: docker.io
   * @constraint a host with an optional path; no scheme, no slash at the end
   * @see https://kubernetes.io/docs/concepts/containers/images/
   */
  readonly imageRegistry?: string;

  /**
   * The name of the master in Sentinel, by which clients ask for it. It should differ between releases: with one name,
   * the sentinels of two releases could mistake each other for peers. So the default is not the usual `mymaster`.
   *
   * @default - the name of the release
   * @constraint letters, digits, dots, dashes and underscores
   * @see https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/
   */
  readonly masterName?: string;

  /** When the sentinels replace the master, and when the master stops taking writes. @default - after 4 seconds without an answer */
  readonly failover?: FailoverProps;

  /**
   * Labels for every object of the release, including the pods.
   *
   * @default - only the labels that the release sets
   * @constraint none of the labels `app.kubernetes.io/...` that the release sets
   * @see https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/
   */
  readonly labels?: { [key: string]: string };

  /**
   * Annotations for every object of the release, including the pods.
   *
   * @default - only the annotations that the release sets
   * @see https://kubernetes.io/docs/concepts/overview/working-with-objects/annotations/
   */
  readonly annotations?: { [key: string]: string };
}
