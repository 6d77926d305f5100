import type { ApiObject } from 'cdk8s';
import { Construct } from 'constructs';
import { createObject, createOptionalObject } from '../core';
import type { JobManifests } from './job';

/**
 * The Kubernetes objects created by a prop such as `backup` or `restore`. They are named after the
 * prop: `<name>-backup`.
 */
export class RedisJob extends Construct {
  /** @internal */
  public static _create(scope: Construct, id: string, manifests: JobManifests): RedisJob {
    return new RedisJob(scope, id, manifests);
  }

  /** The ConfigMap with the settings that the scripts read. */
  public readonly configMap: ApiObject;
  /** The ConfigMap with the library's scripts, such as `<name>-backup-scripts`. */
  public readonly scriptsConfigMap: ApiObject;
  /** The NetworkPolicy for the Job's pods. Undefined if `networkPolicy` is disabled. */
  public readonly networkPolicy?: ApiObject;
  /** The Service through which the first member replicates from a restore Job. */
  public readonly service?: ApiObject;
  /** The Job, or for `backup` the CronJob. It is the default child. */
  public readonly job: ApiObject;

  private constructor(scope: Construct, id: string, manifests: JobManifests) {
    super(scope, id);
    this.configMap = createObject(this, 'ConfigMap', manifests.configMaps.settings);
    this.networkPolicy = createOptionalObject(this, 'NetworkPolicy', manifests.networkPolicy);
    this.service = createOptionalObject(this, 'Service', manifests.service);
    const addJob = () => createObject(this, manifests.job.kind, manifests.job);
    const addScripts = () => createObject(this, 'ScriptsConfigMap', manifests.configMaps.scripts);
    // Scripts come last, where they are out of a reviewer's way. But a Job starts at once, and could
    // run those of the previous version, whose ConfigMap has the same name.
    if (manifests.job.kind === 'CronJob') {
      this.job = addJob();
      this.scriptsConfigMap = addScripts();
    } else {
      this.scriptsConfigMap = addScripts();
      this.job = addJob();
    }
    this.node.defaultChild = this.job;
  }
}
