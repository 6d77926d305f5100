import type { ApiObject } from 'cdk8s';
import { Construct } from 'constructs';
import { createObject, createOptionalObject } from '../core';
import { memberServices } from '../network';
import {
  type ConfigMapPair,
  type MemberSettings,
  memberDisruptionBudget,
  statefulSet,
} from '../server';
import { PLAIN_SERVICE } from './resolved-props';

/** The Kubernetes objects of one shard, all named `<name>-shard<number>`. */
export class RedisShard extends Construct {
  /** @internal */
  public static _create(
    scope: Construct,
    id: string,
    members: MemberSettings,
    configMapNames: ConfigMapPair<string>,
  ): RedisShard {
    return new RedisShard(scope, id, members, configMapNames);
  }

  /** The members' names in ordinal order. Each is also the name of a pod and a Service. */
  public readonly memberNames: string[];
  /** The labels that select the shard's pods. */
  public readonly selectorLabels: { [key: string]: string };
  /** The per-member Services, in ordinal order. */
  public readonly memberServices: ApiObject[];
  /** The PodDisruptionBudget. Undefined with a single member. */
  public readonly podDisruptionBudget?: ApiObject;
  /** The StatefulSet, which is the default child. */
  public readonly statefulSet: ApiObject;

  private constructor(
    scope: Construct,
    id: string,
    members: MemberSettings,
    configMapNames: ConfigMapPair<string>,
  ) {
    super(scope, id);
    const { release, group } = members;
    this.memberNames = [...group.memberNames];
    this.selectorLabels = { ...group.selectorLabels };
    this.memberServices = memberServices(release, group, PLAIN_SERVICE).map((manifest, ordinal) =>
      createObject(this, `Service${ordinal}`, manifest),
    );
    this.podDisruptionBudget = createOptionalObject(
      this,
      'PodDisruptionBudget',
      memberDisruptionBudget(release.metadata(group.name, group.annotations), group),
    );
    this.statefulSet = createObject(this, 'StatefulSet', statefulSet(members, configMapNames));
    this.node.defaultChild = this.statefulSet;
  }
}
