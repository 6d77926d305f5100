import { findPodTemplate, type Manifest, ofKind, podSpec } from '../../support/manifests';
import { all, titled } from '../../support/releases';

// Rules that every release must keep, in every example. They check the manifests, not the code that
// makes them.

const apps = all();
const objects = titled(apps);
const sets = titled(apps, ['StatefulSet']);
/** The StatefulSets, and the Deployments of the proxies and the manager. */
const workloads = titled(apps, ['StatefulSet', 'Deployment']).filter(
  ([, { metadata }]) => metadata.labels?.['cdk8s-redis-ha/release'] !== undefined,
);

const containers = workloads.flatMap(([title, set]) => {
  const { initContainers = [], containers } = set.spec.template.spec;
  return [...initContainers, ...containers].map(
    (container) => [`${title} / ${container.name}`, container, set] as const,
  );
});
// The manager is a shell loop whose every command has a timeout, so it has no liveness probe.
const lasting = containers.filter(
  ([, container, set]) =>
    set.spec.template.spec.containers.includes(container) && container.name !== 'manager',
);

describe('the required settings of a container', () => {
  test.each(containers)('%s: requests and limits for CPU and memory', (_, { resources }) => {
    expect(Object.keys(resources?.requests ?? {}).sort()).toEqual(['cpu', 'memory']);
    expect(resources.limits).toHaveProperty('memory');
  });

  test.each(lasting)(
    '%s: a liveness probe, and redis and haproxy a readiness probe for the whole pod',
    (_, container) => {
      expect(container.livenessProbe).toBeDefined();
      // An exporter in trouble must not take a healthy redis out of its Services. That of redis
      // asks Sentinel, too.
      expect(container.readinessProbe === undefined).toBe(
        !['redis', 'haproxy'].includes(container.name),
      );
    },
  );

  test.each(containers)(
    '%s: an image with a tag or digest, and no pull for a pinned one',
    (_, { image, imagePullPolicy }) => {
      expect(image).toMatch(/(:[\w.-]+|@sha256:[0-9a-f]{64})$/);
      expect(image).not.toMatch(/:latest$/);
      if (imagePullPolicy !== undefined) expect(imagePullPolicy).toBe('IfNotPresent');
    },
  );

  test.each(containers)('%s: mounts only volumes that exist', (_, container, set) => {
    const { volumes } = set.spec.template.spec;
    const templates = set.kind === 'StatefulSet' ? (set.spec.volumeClaimTemplates ?? []) : [];
    const claims = templates.map((claim) => claim.metadata);
    const names = [...volumes, ...claims].map(({ name }) => name);
    for (const mount of container.volumeMounts ?? []) expect(names).toContain(mount.name);
  });
});

describe('secrets', () => {
  test.each(workloads)(
    '%s: the servers get passwords as files, and no process gets one in its arguments',
    (_, set) => {
      const { initContainers = [], containers } = set.spec.template.spec;
      const all = [...initContainers, ...containers];
      const servers = all.filter(({ name }) => ['redis', 'sentinel', 'manager'].includes(name));
      const fromSecrets = servers.flatMap((container) =>
        (container.env ?? []).filter((entry) => entry.valueFrom?.secretKeyRef),
      );
      expect(fromSecrets).toEqual([]);
      expect(all.flatMap((container) => container.envFrom ?? [])).toEqual([]);
      expect(JSON.stringify(all.map(({ command, args }) => [command, args]))).not.toMatch(
        /pass=|--pass|-a /i,
      );
    },
  );

  test.each(titled(apps, ['ConfigMap']))(
    '%s: no line of a conf file sets a password',
    (_, { data }) => {
      for (const [name, text] of Object.entries<string>(data)) {
        if (name.endsWith('.conf'))
          expect(text).not.toMatch(/^\s*(requirepass|masterauth|sentinel auth-pass|user)\b/m);
      }
    },
  );
});

describe('metadata', () => {
  test.each(objects.filter(([, { metadata }]) => metadata.labels?.['cdk8s-redis-ha/release']))(
    '%s: the common labels',
    (_, { kind, metadata }) => {
      const keys = Object.keys(metadata.labels ?? {});
      for (const suffix of ['component', 'instance', 'name'])
        expect(keys).toContain(`app.kubernetes.io/${suffix}`);
      expect(keys.includes('app.kubernetes.io/version')).toBe(kind === 'StatefulSet');
    },
  );

  /** The applications beside a release, and a PVC for backups, which must outlive it. */
  const OWN_OBJECT = /Deployment (?!\w+-(proxy|manager))|PersistentVolumeClaim/;

  test.each(objects.filter(([title]) => !OWN_OBJECT.test(title)))(
    '%s: belongs to the release',
    (_, { metadata }) => {
      expect(metadata.labels).toHaveProperty(['cdk8s-redis-ha/release']);
    },
  );

  test.each(workloads)(
    '%s: its selector matches its pods and holds nothing that an upgrade changes',
    (_, set) => {
      const { matchLabels } = set.spec.selector;
      expect(set.spec.template.metadata.labels).toMatchObject(matchLabels);
      expect(matchLabels).not.toHaveProperty('app.kubernetes.io/version');
    },
  );

  test.each(apps.map((app): [string, Manifest[]] => [app.name, [...app.objects]]))(
    '%s: no two objects of one kind and name',
    (_, all) => {
      const names = all.map(
        ({ kind, metadata }) => `${kind} ${metadata.namespace ?? ''}/${metadata.name}`,
      );
      expect([...new Set(names)]).toEqual(names);
    },
  );

  test.each(apps.map((app): [string, Manifest[]] => [app.name, [...app.objects]]))(
    '%s: names fit into a DNS label',
    (_, all) => {
      for (const { metadata } of all)
        expect(metadata.name).toMatch(/^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/);
    },
  );
});

describe('how the objects fit together', () => {
  const services = apps.flatMap((app) =>
    ofKind(app.objects, 'Service').map((service): [string, Manifest<'Service'>, Manifest[]] => [
      `${app.name}: Service ${service.metadata.name}`,
      service,
      [...app.objects],
    ]),
  );

  test.each(services)(
    '%s: selects pods of the release and names ports that they have',
    (_, service, all) => {
      const { 'statefulset.kubernetes.io/pod-name': pod, ...labels } = service.spec.selector;
      const selected = all.filter((object) =>
        Object.entries(labels).every(
          ([key, value]) => findPodTemplate(object)?.metadata?.labels?.[key] === value,
        ),
      );
      const component = service.metadata.labels?.['app.kubernetes.io/component'];
      const kind = component === 'proxy' ? 'Deployment' : 'StatefulSet';
      expect([...new Set(selected.map((each) => each.kind))]).toEqual([kind]);
      const [set] = selected;
      if (pod !== undefined)
        expect(selected.map(({ metadata }) => metadata.name)).toContain(pod.replace(/-\d+$/, ''));
      if (pod !== undefined) expect(service.metadata.name).toBe(pod);
      const ports = podSpec(set).containers.flatMap((container) => container.ports ?? []);
      for (const { targetPort, port } of service.spec.ports) {
        const target = targetPort ?? port;
        expect(ports.some((own) => own.name === target || own.containerPort === target)).toBe(true);
      }
    },
  );

  test.each(services)(
    '%s: ports named for service meshes, with an application protocol',
    (_, service) => {
      for (const { name, appProtocol } of service.spec.ports) {
        expect(name).toMatch(/^(tcp|http)-/);
        // The name is API, and stays the same when metrics are encrypted.
        expect(appProtocol.replace('https', 'http')).toBe(name.split('-')[0]);
      }
    },
  );

  test.each(sets)(
    '%s: one Service per member, a headless one, a budget if there is more than one',
    (title, set) => {
      const siblings = apps.find(({ name }) => title.startsWith(`${name}: `))?.objects ?? [];
      const { 'app.kubernetes.io/component': component, 'cdk8s-redis-ha/release': release } =
        set.spec.selector.matchLabels;
      const own = siblings.filter(
        ({ metadata }) => metadata.labels?.['app.kubernetes.io/component'] === component,
      );
      const names = (kind: string) =>
        own.filter((object) => object.kind === kind).map(({ metadata }) => metadata.name);
      const members = Array.from(
        { length: set.spec.replicas },
        (_, ordinal) => `${set.metadata.name}-${ordinal}`,
      );
      expect(names('Service')).toEqual(
        expect.arrayContaining([...members, set.spec.serviceName, release]),
      );
      expect(names('PodDisruptionBudget')).toEqual(members.length > 1 ? names('StatefulSet') : []);
    },
  );
});
