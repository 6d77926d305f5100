import { type Manifest, ofKind, type PodTemplate } from '../../support/manifests';
import { type Place, reaches } from '../../support/network/reachability';
import { all, type Synthesized } from '../../support/releases';

// The possible connections, computed from the YAML of every example, are exactly those that its
// features need.

const apps = all();
const HOME = 'where-it-is-applied';

/** The pods that a workload would have. */
function pods(
  workload: { metadata: Manifest['metadata']; spec: { template: PodTemplate; replicas?: number } },
  prefix: string,
): Place[] {
  const { template, replicas = 1 } = workload.spec; // a Job has one
  const ports = template.spec.containers.flatMap((container) => container.ports ?? []);
  return Array.from({ length: replicas }, (_, ordinal) => ({
    name: `${prefix}${workload.metadata.name}-${ordinal}`,
    namespace: workload.metadata.namespace ?? HOME,
    labels: {
      ...template.metadata.labels,
      'statefulset.kubernetes.io/pod-name': `${workload.metadata.name}-${ordinal}`,
    },
    address: `10.244.0.${10 + ordinal}`,
    ports: Object.fromEntries(ports.map(({ name, containerPort }) => [name, containerPort])),
  }));
}

/** Whether an object belongs to the release, and not to an application. */
const isOwn = ({ metadata }: Manifest) => metadata.labels?.['cdk8s-redis-ha/release'] !== undefined;

/** The parts of a synthesized app that decide about connections. */
function describeNetwork(app: Synthesized) {
  const sets = ofKind(app.objects, 'StatefulSet');
  const [set] = sets;
  const home = set.metadata.namespace ?? HOME;
  const members = sets.flatMap((each) => pods(each, ''));
  const [member] = members;
  const ports = Object.entries(member.ports as Record<string, number>);
  const metrics = ports.filter(([name]) => name.startsWith('http-')).map(([, port]) => port);
  const servicePorts = ports.map(([, port]) => port).filter((port) => !metrics.includes(port));
  const component = (name: string) =>
    ofKind(app.objects, 'Deployment')
      .filter(isOwn)
      .filter(({ metadata }) => metadata.labels?.['app.kubernetes.io/component'] === name)
      .flatMap((deployment) => pods(deployment, ''));
  return {
    release: member.labels?.['cdk8s-redis-ha/release'],
    home,
    members,
    metrics,
    servicePorts,
    // The cluster bus has no password, so it is only for members.
    clientPorts: servicePorts.filter((port) => port !== 16379),
    proxies: component('proxy'),
    managers: component('manager'),
    jobs: ofKind(app.objects, 'Job').flatMap((job) => pods(job, '')),
    backups: ofKind(app.objects, 'CronJob').flatMap((cronJob) =>
      pods({ ...cronJob, ...cronJob.spec.jobTemplate }, ''),
    ),
    users: ofKind(app.objects, 'Deployment')
      .filter((deployment) => !isOwn(deployment))
      .flatMap((deployment) => pods(deployment, 'app ')),
    policies: ofKind(app.objects, 'NetworkPolicy').map((policy) => ({
      ...policy,
      metadata: { ...policy.metadata, namespace: home },
    })),
  };
}

/** Strangers: their place alone gives them no right to connect. */
function others(home: string, member: Place): Record<string, Place> {
  const instance = { ...member.labels, 'app.kubernetes.io/instance': 'another' };
  return {
    neighbour: {
      name: 'a pod of the namespace',
      namespace: home,
      labels: { app: 'neighbour' },
      address: '10.244.1.1',
    },
    sibling: {
      name: "another release's member",
      namespace: home,
      labels: instance,
      address: '10.244.1.2',
    },
    client: {
      name: 'a pod of the namespace with a label',
      namespace: home,
      labels: { 'orders.example.org/redis-client': 'yes' },
      address: '10.244.1.7',
    },
    reports: {
      name: 'a pod of the namespace reports',
      namespace: 'reports',
      labels: { app: 'nightly' },
      address: '10.244.1.8',
    },
    stranger: {
      name: 'a pod of another namespace',
      namespace: 'elsewhere',
      labels: { app: 'neighbour' },
      address: '10.244.1.3',
    },
    namesake: {
      name: "a namesake's member",
      namespace: 'elsewhere',
      labels: member.labels,
      address: '10.244.1.4',
    },
    prometheus: {
      name: 'Prometheus',
      namespace: 'monitoring',
      labels: { 'app.kubernetes.io/name': 'prometheus' },
      address: '10.244.1.5',
    },
    impostor: {
      name: 'a pod of another namespace with the label of Prometheus',
      namespace: 'elsewhere',
      labels: { 'app.kubernetes.io/name': 'prometheus' },
      address: '10.244.1.20',
    },
    coreDns: {
      name: 'CoreDNS',
      namespace: 'kube-system',
      labels: { 'k8s-app': 'kube-dns' },
      address: '10.244.1.6',
    },
    nodeDns: { name: "the node's DNS cache", address: '169.254.20.10' },
    cloudDns: { name: "the cloud's resolver", address: '10.0.0.2' },
    apiServer: { name: 'the API server', address: '10.96.0.1' },
    metadata: { name: "the cloud's metadata", address: '169.254.169.254' },
    internet: { name: 'the internet', address: '203.0.113.9' },
    user: { name: 'a client outside', address: '192.0.2.7' },
    internet6: { name: 'the internet over IPv6', address: '2001:db8::9' },
  };
}

const protocols = ['TCP', 'UDP'];
const OTHER_PORTS = [53, 80, 443, 5353, 6380, 6443, 8080, 8405, 16379];

/** Each possible connection from or to a pod of the release, as `FROM -> TO PROTOCOL/PORT`. */
function connections(network: ReturnType<typeof describeNetwork>, everybody: Place[]): string[] {
  const { policies, members, proxies, managers, jobs, backups, servicePorts, metrics } = network;
  const ports = [...OTHER_PORTS, ...servicePorts, ...metrics];
  const pairs = everybody.flatMap((other) =>
    [...members, ...proxies, ...managers, ...jobs, ...backups].flatMap((member) => [
      [member, other] as const,
      [other, member] as const,
    ]),
  );
  return [...new Set(pairs)].flatMap(([from, to]) =>
    from === to
      ? []
      : protocols.flatMap((protocol) =>
          [...new Set(ports)]
            .filter((port) => reaches(policies, from, to, port, protocol))
            .map((port) => `${from.name} -> ${to.name} ${protocol}/${port}`),
        ),
  );
}

const sorted = (lines: string[]) => [...new Set(lines)].sort();

/**
 * The examples that name their clients, with these clients; in the others every pod of the
 * namespace may connect.
 */
const named: Record<string, (places: Record<string, Place>, users: Place[]) => Place[]> = {
  cache: (_, users) => users,
  queue: (_, users) => users,
  sessions: (_, users) => users,
  production: ({ client, reports }) => [client, reports],
};

describe.each(apps.map((app): [string, Synthesized] => [app.name, app]))('%s', (name, app) => {
  const network = describeNetwork(app);
  const { home, members, proxies, jobs, users, servicePorts, metrics, policies } = network;
  const { release, managers, backups, clientPorts } = network;
  const places = others(home, members[0]);
  const { neighbour, sibling, client, prometheus, user } = places;
  const clients = named[name]?.(places, users) ?? [neighbour, sibling, client, ...users];

  test('every release has its policy', () => {
    const names = [
      release,
      ...(proxies.length > 0 ? [`${release}-proxy`] : []),
      ...(managers.length > 0 ? [`${release}-manager`] : []),
      ...(jobs.length > 0 ? [`${release}-verification`] : []),
      ...(backups.length > 0 ? [`${release}-backup`] : []),
    ];
    expect(policies.map((policy) => policy.metadata.name)).toEqual(names);
  });

  test('the possible connections are those that the features need', () => {
    const lines = (from: Place[], to: Place[], ports: number[], spoken = ['TCP']) =>
      from.flatMap((one) =>
        to.flatMap((other) =>
          one === other
            ? []
            : spoken.flatMap((protocol) =>
                ports.map((port) => `${one.name} -> ${other.name} ${protocol}/${port}`),
              ),
        ),
      );
    const atPrivateAddresses = [...users, ...Object.values(places)].filter(({ address }) =>
      address?.startsWith('10.'),
    );
    const hasBucket = JSON.stringify(ofKind(app.objects, 'CronJob')).includes('STORE_TYPE');
    const needs = [
      ...lines(members, members, servicePorts), // replication, Sentinel, scripts
      // A force-deleted master is only a private address, which any of these could have.
      ...lines(members, members.length > 1 ? atPrivateAddresses : [], servicePorts),
      ...lines([...clients, ...managers], members, clientPorts),
      ...lines([prometheus], members, metrics),
      ...lines(clients, proxies, [6379, 6380]),
      ...lines(proxies, members, servicePorts),
      ...lines([prometheus], proxies, [8405]),
      ...lines(jobs, members, [...servicePorts, ...metrics]),
      ...lines(jobs, proxies, [6379, 6380, 8405]),
      ...lines(backups, members, hasBucket ? [...servicePorts, ...metrics] : servicePorts),
      // A bucket can be at any address, so a backup's egress is open.
      ...lines(
        hasBucket ? backups : [],
        Object.values(places),
        [...OTHER_PORTS, ...servicePorts, ...metrics],
        protocols,
      ),
    ];
    expect(
      sorted(
        connections(network, [
          ...members,
          ...proxies,
          ...managers,
          ...jobs,
          ...users,
          ...Object.values(places),
        ]),
      ),
    ).toEqual(sorted(needs));
  });

  test('the port of every Service is open to some client', () => {
    for (const service of ofKind(app.objects, 'Service')) {
      for (const { targetPort } of service.spec.ports) {
        const isSelected = ({ labels }: Place) =>
          Object.entries(service.spec.selector).every(([key, value]) => labels?.[key] === value);
        const target = proxies.find(isSelected) ?? members[0];
        const port = target.ports?.[targetPort] ?? targetPort;
        const callers =
          targetPort === 'tcp-bus' ? members.slice(1) : [...clients, prometheus, user];
        expect(callers.some((client) => reaches(policies, client, target, Number(port)))).toBe(
          true,
        );
      }
    }
  });
});

test('the check itself fails when a policy is too narrow, or too wide', () => {
  const network = describeNetwork(apps[0]);
  const [policy] = network.policies;
  const count = (spec: object) =>
    connections(
      { ...network, policies: [{ ...policy, spec: { ...policy.spec, ...spec } }] },
      network.members,
    ).length;
  const right = count({});
  expect(right).toBeGreaterThan(0);
  // Pods of the namespace: members are among them.
  expect(count({ ingress: policy.spec.ingress.slice(1) })).toBe(right);
  expect(count({ ingress: [] })).toBe(0);
  expect(count({ egress: [] })).toBeLessThan(right);
  expect(count({ ingress: [{}], egress: [{}] })).toBeGreaterThan(right);
});
