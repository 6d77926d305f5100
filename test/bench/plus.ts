// The objects of a default release, written with cdk8s-plus-27: what synth is compared with.

import { type Chart, Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-27';

// biome-ignore lint/suspicious/noExplicitAny: parts of manifests, of which it copies a few fields
type Json = any;

/** @param rendered the manifests of a default release */
export function addPlusRelease(chart: Chart, name: string, rendered: Json[]): void {
  const find = (kind: string) => rendered.find((object) => object.kind === kind);
  const metadataOf = ({ metadata }: Json) => ({
    ...metadata,
    name: metadata.name.replace('redis', name),
  });

  const files = new kplus.ConfigMap(chart, `${name}-config`, {
    metadata: metadataOf(find('ConfigMap')),
    data: Object.assign({}, ...rendered.map(({ data }) => data)),
    immutable: true,
  });
  const services = rendered
    .filter(({ kind }) => kind === 'Service')
    .map(
      (service, index) =>
        new kplus.Service(chart, `${name}-service-${index}`, {
          metadata: metadataOf(service),
          ports: service.spec.ports.map(({ name, port }: Json) => ({ name, port })),
        }),
    );
  const { template } = find('StatefulSet').spec;
  const config = kplus.Volume.fromConfigMap(chart, `${name}-files`, files, { name: 'config' });
  const members = new kplus.StatefulSet(chart, name, {
    metadata: metadataOf(find('StatefulSet')),
    podMetadata: template.metadata,
    service: services[0],
    replicas: 3,
    spread: true,
    containers: template.spec.containers.map((container: Json) => toProps(container, config)),
  });
  for (const service of services.slice(1)) service.select(members);
  const ports = [6379, 26379, 9121].map((port) => kplus.NetworkPolicyPort.tcp(port));
  new kplus.NetworkPolicy(chart, `${name}-policy`, {
    metadata: metadataOf(find('NetworkPolicy')),
    selector: members,
    ingress: { rules: [{ peer: members, ports }] },
    egress: { rules: [{ peer: members, ports }] },
  });
  new kplus.k8s.KubePodDisruptionBudget(chart, `${name}-budget`, {
    metadata: metadataOf(find('PodDisruptionBudget')),
    spec: {
      maxUnavailable: kplus.k8s.IntOrString.fromNumber(1),
      selector: find('PodDisruptionBudget').spec.selector,
    },
  });
}

function toProps(container: Json, volume: kplus.Volume): kplus.ContainerProps {
  const { name, image, command, env = [], ports = [], volumeMounts = [] } = container;
  const probe = (given: Json) =>
    given &&
    kplus.Probe.fromCommand(given.exec?.command ?? ['true'], {
      periodSeconds: Duration.seconds(given.periodSeconds),
    });
  return {
    name,
    image,
    command,
    envVariables: Object.fromEntries(
      env.map(({ name, value = '' }: Json) => [name, kplus.EnvValue.fromValue(value)]),
    ),
    ports: ports.map(({ name, containerPort }: Json) => ({ name, number: containerPort })),
    volumeMounts: volumeMounts.map(({ mountPath }: Json) => ({ path: mountPath, volume })),
    resources: { memory: { request: Size.mebibytes(64), limit: Size.mebibytes(256) } },
    startup: probe(container.startupProbe),
    liveness: probe(container.livenessProbe),
    readiness: probe(container.readinessProbe),
  };
}
