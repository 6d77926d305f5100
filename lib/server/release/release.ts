import { ReleaseIdentity, type ReplicaGroup } from '../../core';
import { defaultEngine, type Engine } from '../engine';
import type { ReleaseProps } from './release-props';

export const REDIS_PORT = 6379;

/**
 * A release of any topology: an identity, an engine and a list of replica groups. It holds no
 * constructs or manifests.
 */
export abstract class Release extends ReleaseIdentity {
  public abstract readonly groups: readonly ReplicaGroup[];
  public readonly redisPort = REDIS_PORT;
  public readonly engine: Engine;
  /** The engine image, from the mirror if there is one. */
  public readonly image: string;

  protected constructor(
    topology: string,
    id: string,
    chartNamespace: string | undefined,
    props: ReleaseProps,
  ) {
    const engine = props.engine ?? defaultEngine();
    const namespace = props.namespace ?? chartNamespace;
    super({ ...props, id, namespace, topology });
    this.engine = engine;
    this.image = this.mirroredImage(engine.image);
  }
}
