import type { App } from 'cdk8s';
import type { Json } from '../../../support';
import { type Place, reaches } from '../../manifests/reachability';

const PORTS = [53, 443, 6379, 6380, 8405, 9121, 26379];

const podTemplate = (object: Json): Json =>
  object.kind === 'Pod' ? object : (object.spec?.jobTemplate ?? object).spec?.template;

export const podSpec = (object: Json): Json => podTemplate(object).spec;

/** A synthesized app, and the connections that its NetworkPolicies allow. */
export class Network {
  readonly objects: Json[];

  constructor(app: App) {
    this.objects = app.charts.flatMap((chart) => chart.toJson());
  }

  workload(name: string, namespace?: string): Json {
    return this.objects.find(
      (object) =>
        podTemplate(object) &&
        object.metadata.name === name &&
        (namespace === undefined || object.metadata.namespace === namespace),
    );
  }

  pod(name: string, namespace?: string): Place {
    const object = this.workload(name, namespace);
    const labels = podTemplate(object).metadata?.labels;
    return { name, namespace: object.metadata.namespace, labels };
  }

  /** Which of some well-known ports are open. */
  ports(from: Place, to: Place, protocol = 'TCP'): number[] {
    const policies = this.objects.filter(({ kind }) => kind === 'NetworkPolicy');
    return PORTS.filter((port) => reaches(policies, from, to, port, protocol));
  }
}
