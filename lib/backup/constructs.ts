import type { ApiObject } from 'cdk8s';
import { Construct } from 'constructs';
import { apiObject, optionalObject } from '../core';
import type { JobManifests } from './job';
import type { RestoreSettings } from './restore';

/** The Kubernetes objects created by the `backup` prop, all named `<name>-backup`. */
export class Backup extends Construct {
  /** @internal */
  public static _create(scope: Construct, id: string, manifests: JobManifests): Backup {
    return new Backup(scope, id, manifests);
  }

  /** The ConfigMap with the scripts. */
  public readonly configMap: ApiObject;
  /** The NetworkPolicy for the Job's pods. Undefined if `networkPolicy` is disabled. */
  public readonly networkPolicy?: ApiObject;
  /** The CronJob, which is the default child. */
  public readonly cronJob: ApiObject;

  private constructor(scope: Construct, id: string, manifests: JobManifests) {
    super(scope, id);
    this.configMap = apiObject(this, 'ConfigMap', manifests.configMap);
    this.networkPolicy = optionalObject(this, 'NetworkPolicy', manifests.networkPolicy);
    this.cronJob = apiObject(this, 'CronJob', manifests.job);
    this.node.defaultChild = this.cronJob;
  }
}

/** The Kubernetes objects created by the `restore` prop, all named `<name>-restore`. */
export class Restore extends Construct {
  /** @internal */
  public static _create(scope: Construct, id: string, manifests: RestoreSettings): Restore {
    return new Restore(scope, id, manifests);
  }

  /** The ConfigMap with the scripts. */
  public readonly configMap: ApiObject;
  /** The NetworkPolicy for the Job's pods. Undefined if `networkPolicy` is disabled. */
  public readonly networkPolicy?: ApiObject;
  /** The Service through which the first member replicates from the Job. */
  public readonly service: ApiObject;
  /** The Job, which is the default child. */
  public readonly job: ApiObject;

  private constructor(scope: Construct, id: string, manifests: RestoreSettings) {
    super(scope, id);
    this.configMap = apiObject(this, 'ConfigMap', manifests.configMap);
    this.networkPolicy = optionalObject(this, 'NetworkPolicy', manifests.networkPolicy);
    this.service = apiObject(this, 'Service', manifests.service);
    this.job = apiObject(this, 'Job', manifests.job);
    this.node.defaultChild = this.job;
  }
}

/**
 * The Kubernetes objects created by the `copy` or `verification` prop, named `<name>-copy` or
 * `<name>-verification`.
 */
export class RedisJob extends Construct {
  /** @internal */
  public static _create(scope: Construct, id: string, manifests: JobManifests): RedisJob {
    return new RedisJob(scope, id, manifests);
  }

  /** The ConfigMap with the scripts. */
  public readonly configMap: ApiObject;
  /** The NetworkPolicy for the Job's pods. Undefined if `networkPolicy` is disabled. */
  public readonly networkPolicy?: ApiObject;
  /** The Job, which is the default child. */
  public readonly job: ApiObject;

  private constructor(scope: Construct, id: string, manifests: JobManifests) {
    super(scope, id);
    this.configMap = apiObject(this, 'ConfigMap', manifests.configMap);
    this.networkPolicy = optionalObject(this, 'NetworkPolicy', manifests.networkPolicy);
    this.job = apiObject(this, 'Job', manifests.job);
    this.node.defaultChild = this.job;
  }
}
