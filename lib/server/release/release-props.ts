import type { Engine } from '../engine';

/** A release's name, namespace, engine and metadata. */
export interface ReleaseProps {
  /**
   * The release name. The names of the release's objects begin with it.
   *
   * @default - the construct ID (`SessionCache` becomes `session-cache`), or `redis` in a release
   * file
   * @limit releaseName
   */
  readonly name?: string;

  /**
   * The namespace of the release's objects. The Secrets and PVCs that it uses must be there too.
   *
   * @default - the namespace of the cdk8s chart, or else the one that `kubectl apply` chooses
   * @limit namespace
   */
  readonly namespace?: string;

  /**
   * The Redis or Valkey version and image. Before you change it, see
   * docs/how-to/operate.md#change-the-engine. Valkey cannot read data from Redis 7.4 or newer.
   * `RedisCluster` defaults to Valkey 9.1, because it needs atomic slot migration (Valkey 9.0 or
   * Redis 8.4), which Redis 8.2 lacks.
   *
   * @constraint when you change the engine, the new one must be able to read the existing data
   * @default - the Redis version in docs/reference/engines.md#default-images
   */
  readonly engine?: Engine;

  /**
   * A Docker Hub mirror for the release's images, including those of its Jobs. For example,
   * `registry.example.com/mirror` turns `docker.io/library/redis` into
   * `registry.example.com/mirror/library/redis`. Images from other registries, and the
   * images of your own containers, are not affected.
   *
   * @default - docker.io
   * @limit registry
   * @see https://kubernetes.io/docs/concepts/containers/images/
   */
  readonly imageRegistry?: string;

  /**
   * Labels for the release's objects, including pods. The PVCs have their own, in `storage`.
   *
   * @default - none
   * @limit labels
   * @see https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/
   */
  readonly labels?: { [key: string]: string };

  /**
   * Annotations for the release's objects, including pods. The PVCs have their own, in `storage`.
   *
   * @default - none
   * @limit annotations
   * @see https://kubernetes.io/docs/concepts/overview/working-with-objects/annotations/
   */
  readonly annotations?: { [key: string]: string };
}
