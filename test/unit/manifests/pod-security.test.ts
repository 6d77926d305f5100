import { k8s } from '../../../lib';
import { render } from '../../support';
import {
  type Container,
  findPodTemplate,
  type Manifest,
  type PodSpec,
  podSpec,
} from '../../support/manifests';
import { all, titled } from '../../support/releases';
import { allContainers, violations } from './pod-security';

// Pod Security `restricted`, in every example, by the text of the standard;
// The e2e tests ask a real API server.

const objects = titled(all());
const isOwn = (object: Manifest) =>
  object.metadata.labels?.['cdk8s-redis-ha/release'] !== undefined;
const isApplication = (object: Manifest) => object.kind === 'Deployment' && !isOwn(object);
const pods = objects.flatMap(([title, object]) =>
  findPodTemplate(object) && isOwn(object) ? [[title, podSpec(object)] as const] : [],
);
const applications = objects.flatMap(([title, object]) =>
  isApplication(object) ? [[title, podSpec(object)] as const] : [],
);

describe('the pods of a release', () => {
  test.each(pods)('%s is admitted', (_, pod) => {
    expect(violations(pod)).toEqual([]);
  });

  test.each(pods)('%s: a read-only root file system, no token', (_, pod) => {
    const writable = allContainers(pod).filter(
      ({ securityContext }) => securityContext?.readOnlyRootFilesystem !== true,
    );
    expect(writable.map(({ name }) => name)).toEqual([]);
    expect(pod.automountServiceAccountToken).toBe(false);
    const projected = (pod.volumes ?? []).flatMap((volume) => volume.projected?.sources ?? []);
    expect(projected.filter((source: object) => 'serviceAccountToken' in source)).toEqual([]);
  });
});

describe('the applications in the examples, which people copy', () => {
  test.each(applications)('%s is admitted, has no token, and has requests and probes', (_, pod) => {
    expect(violations(pod)).toEqual([]);
    expect(pod.automountServiceAccountToken).toBe(false);
    for (const container of pod.containers)
      expect(container).toMatchObject({
        livenessProbe: expect.anything(),
        readinessProbe: expect.anything(),
        resources: {
          requests: { cpu: expect.anything(), memory: expect.anything() },
          limits: { memory: expect.anything() },
        },
        securityContext: { readOnlyRootFilesystem: true },
      });
  });
});

describe("the containers that a release puts into others' pods", () => {
  test('the init container that waits is admitted, with any settings of the pod', () => {
    const container = k8s.toJson_Container(render().redis.connection.waitForMaster()) as Container;
    expect(violations({ containers: [container] } as PodSpec)).toEqual([]);
    expect(container.securityContext.readOnlyRootFilesystem).toBe(true);
    expect(container.resources).toMatchObject({
      requests: { cpu: expect.anything(), memory: expect.anything() },
      limits: { memory: expect.anything() },
    });
  });
});
