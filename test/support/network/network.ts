import type { App } from 'cdk8s';
import { findPodTemplate, type Manifest, ofKind } from '../manifests';
import { type Place, reaches } from './reachability';

const PORTS = [53, 443, 6379, 6380, 8405, 9121, 26379];

/** A synthesized app, and the connections that its NetworkPolicies allow. */
export class Network {
  readonly objects: Manifest[];

  constructor(app: App) {
    this.objects = app.charts.flatMap((chart) => chart.toJson());
  }

  workload(name: string, namespace?: string) {
    const found = this.objects.find(
      (object) =>
        findPodTemplate(object) &&
        object.metadata.name === name &&
        (namespace === undefined || object.metadata.namespace === namespace),
    );
    if (found === undefined) throw new Error(`no workload is named ${name}`);
    return found;
  }

  pod(name: string, namespace?: string): Place {
    const object = this.workload(name, namespace);
    const labels = findPodTemplate(object)?.metadata?.labels;
    return { name, namespace: object.metadata.namespace, labels };
  }

  /** Which of some well-known ports are open. */
  ports(from: Place, to: Place, protocol = 'TCP'): number[] {
    const policies = ofKind(this.objects, 'NetworkPolicy');
    return PORTS.filter((port) => reaches(policies, from, to, port, protocol));
  }
}
