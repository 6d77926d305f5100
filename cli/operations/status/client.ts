// `status --client`: why one pod can or cannot connect. It only reads objects, and runs nothing in
// the pod, so it works behind the proxy too, where the servers do not see their clients.

import { mapAsync } from 'es-toolkit/array';
import { REDIS_PORT, secondPasswordKey } from '../../../lib/internal';
import { docsCommand } from '../../command-lines';
import { CommandError } from '../../errors';
import {
  type Endpoint,
  filterKind,
  findBlockingPolicies,
  findDnsBlockers,
  ignoreFailure,
  isReady,
  type Kubectl,
  type KubeObject,
  objectNames,
  type Pod,
  type Secret,
  type Service,
  selects,
} from '../../kube';
import { withPrefix } from '../../layout';
import { mapFewAtATime, withoutDuplicates } from '../../lists';
import {
  CLIENTS_PAGE,
  findBrokenUrls,
  type InstalledRelease,
  listPasswords,
  readSecretIfAllowed,
  secretValue,
} from '../../release';
import { selectTopology } from '../../topology';
import { printable } from '../../untrusted-text';
import { type ClientSettings, readClientSettings } from './client-settings';

/** `status --client --output json` prints it, so the names of its fields are public. */
export interface ClientCheck {
  readonly release: string;
  readonly pod: string;
  readonly subject: 'address' | 'network' | 'login';
  readonly result: 'ok' | 'fails' | 'unknown';
  readonly text: string;
}

type Outcome = Pick<ClientCheck, 'result' | 'text'>;

const ok = (text: string): Outcome => ({ result: 'ok', text });
const fails = (text: string): Outcome => ({ result: 'fails', text });
const unknown = (text: string): Outcome => ({ result: 'unknown', text });

/**
 * Checks the releases that the pod's variables lead to, or all of them if they lead to none.
 *
 * @param reference `web-0` in the releases' namespace, or `frontend/web-0`
 */
export async function checkClient(
  releases: readonly InstalledRelease[],
  reference: string,
): Promise<ClientCheck[]> {
  const [name, namespace = releases[0].namespace] = reference.split('/').reverse();
  const kubectl = releases[0].kubectl.in(namespace);
  const pod = await kubectl.get('pods', name);
  if (pod === undefined)
    throw new CommandError(printable(`no pod ${name} in ${namespace}; write NAMESPACE/POD`));
  const client = await readEndpoint(kubectl, pod);
  const candidates = await mapAsync(releases, async (release) => {
    const objects = await release.kubectl.list(['services', 'pods'], release.selector);
    const settings = readClientSettings(pod, release, filterKind(objects, 'Service'));
    return { release, objects, settings };
  });
  const connected = candidates.filter(({ settings }) => settings.length > 0);
  const checks = await mapFewAtATime(
    connected.length > 0 ? connected : candidates,
    ({ release, objects, settings }) => checkRelease(client, release, objects, settings),
  );
  return withoutDuplicates(checks.flat());
}

async function readEndpoint(kubectl: Kubectl, pod: Pod): Promise<Endpoint> {
  const { namespace: name } = pod.metadata;
  const [policies, namespace] = await Promise.all([
    kubectl.list('networkpolicies.networking.k8s.io'),
    kubectl.get('namespaces', name).catch(ignoreFailure('forbidden')),
  ]);
  const namespaceLabels = namespace?.metadata.labels ?? { 'kubernetes.io/metadata.name': name };
  return { pod, policies, namespaceLabels };
}

async function checkRelease(
  client: Endpoint,
  release: InstalledRelease,
  objects: readonly KubeObject[],
  allSettings: readonly ClientSettings[],
): Promise<ClientCheck[]> {
  const pods = filterKind(objects, 'Pod');
  const members = pods.filter(({ metadata }) => release.pods.includes(metadata.name));
  if (members.length === 0)
    throw new CommandError(`${release.name} has no pods; run status without --client`);
  const member = await readEndpoint(release.kubectl, members[0]);
  const checks: ClientCheck[] = [];
  const add = (subject: ClientCheck['subject'], outcome: Outcome) =>
    checks.push({ release: release.name, pod: client.pod.metadata.name, subject, ...outcome });

  if (allSettings.length === 0) {
    add('address', unknown('none of its variables names this release; connect() would set them'));
    add('network', checkNetwork(client, member, listServerPorts(release)));
  }
  for (const settings of allSettings) {
    const { services, port } = settings;
    const servers = pods.filter(({ metadata: { labels = {} } }) =>
      services.some(({ spec }) => selects({ matchLabels: spec.selector }, labels)),
    );
    add('address', checkAddress(services, port, servers));
    // Without a proxy, a client is sent on to the members' own ports.
    const isRedirected = servers.length === 0 || members.includes(servers[0]);
    const server = isRedirected ? member : { ...member, pod: servers[0] };
    add('network', checkNetwork(client, server, withoutDuplicates([port, REDIS_PORT])));
    add('login', await checkLogin(client.pod, release, settings));
  }
  return checks;
}

const listServerPorts = ({ descriptor, pods }: InstalledRelease): number[] => {
  const ports = Object.values(selectTopology(descriptor).servers);
  return pods.length === 1 ? [REDIS_PORT] : ports.filter((port) => port !== undefined);
};

function checkAddress(
  services: readonly Service[],
  port: number,
  servers: readonly Pod[],
): Outcome {
  const names = objectNames(services);
  const ports = (services[0].spec.ports ?? []).map((servicePort) => servicePort.port);
  if (!ports.includes(port))
    return fails(`the Service ${names} has no port ${port}, only ${ports.join(', ')}`);
  if (!servers.some(isReady)) return fails(`no pod behind the Service ${names} is ready`);
  return ok(`port ${port} of ${names} leads to a ready pod`);
}

function checkNetwork(client: Endpoint, server: Endpoint, ports: readonly number[]): Outcome {
  const dnsBlockers = findDnsBlockers(client);
  if (dnsBlockers.length > 0)
    return fails(`its own NetworkPolicy ${objectNames(dnsBlockers)} blocks DNS`);
  for (const port of ports) {
    const { ingress, egress } = findBlockingPolicies(client, server, port);
    if (egress.length > 0)
      return fails(
        `its own NetworkPolicy ${objectNames(egress)} blocks port ${port}; pass egress: true to ` +
          'connect()',
      );
    if (ingress.length > 0)
      return fails(
        `the NetworkPolicy ${objectNames(ingress)} does not admit it on port ${port}; pass its ` +
          'workload to connect() or allowFrom()',
      );
  }
  return ok(`the NetworkPolicies allow port ${ports.join(' and ')}`);
}

async function checkLogin(
  pod: Pod,
  release: InstalledRelease,
  { user, password }: ClientSettings,
): Promise<Outcome> {
  const passwords = listPasswords(release.groups[0].statefulSet.spec.template.spec);
  if (passwords.size === 0)
    return password ? fails('it has a password, but the release has none') : ok('none is needed');
  const own = passwords.get(user);
  // The name is not shown, because it may be a password.
  if (own === undefined) return fails('the release has no user of the name in its variables');
  if (password === undefined) return unknown('its variables have no password beside the address');

  const source = password.valueFrom?.secretKeyRef;
  const place = source ? `the key ${source.key} of the Secret ${source.name}` : password.name;
  const [ownSecret, clientSecret] = await Promise.all([
    readSecretIfAllowed(release.kubectl, own.secret),
    source && readSecretIfAllowed(release.kubectl.in(pod.metadata.namespace), String(source.name)),
  ]);
  if (ownSecret === undefined) return unknown(`cannot read the Secret ${own.secret}`);
  const value = source ? secretValue(clientSecret, source.key) : password.value;
  if (value === undefined) return unknown(`${place} does not exist, or cannot be read`);
  if (!listAccepted(ownSecret, own.key).includes(firstLine(value)))
    return fails(`${place} is not the password of the user ${user}`);
  const [brokenUrl] = findBrokenUrls([pod], clientSecret ? [clientSecret] : []);
  if (brokenUrl) return fails(brokenUrl);
  if (clientSecret && hasChangedSince(clientSecret, pod))
    return unknown(`${place} is right, but the Secret has changed since the pod read it`);
  return ok(`${place} is the password of the user ${user}`);
}

const firstLine = (text: string): string => text.split(/\r?\n/)[0];

/** Two passwords during a rotation. */
const listAccepted = (secret: Secret, key = ''): string[] =>
  [key, secondPasswordKey(key)].flatMap((name) => secretValue(secret, name) ?? []).map(firstLine);

/** A container reads its variables only when it starts. */
function hasChangedSince({ metadata }: Secret, { status }: Pod): boolean {
  const writes = (metadata.managedFields ?? []).map(({ time = '' }) => time);
  const starts = (status.containerStatuses ?? []).flatMap(
    ({ state }) => state?.running?.startedAt ?? [],
  );
  return starts.some((start) => writes.some((write) => write > start));
}

const VERDICTS = { fails: 'cannot connect', unknown: 'may be able to connect', ok: 'can connect' };
const SUBJECT_WIDTH = 19;

export function formatClientChecks(checks: readonly ClientCheck[], columns: number): string {
  const sections = [...Map.groupBy(checks, ({ release }) => release)].map(([release, own]) => {
    const [, verdict] =
      Object.entries(VERDICTS).find(([worst]) => own.some(({ result }) => result === worst)) ?? [];
    const lines = own.map(({ subject, result, text }) =>
      withPrefix(`  ${subject}: ${result}`.padEnd(SUBJECT_WIDTH), printable(text), columns),
    );
    return [`${own[0].pod} ${verdict} to ${release}.`, ...lines].join('\n');
  });
  if (checks.some(({ result }) => result !== 'ok'))
    sections.push(`Help: ${docsCommand(CLIENTS_PAGE)}`);
  return `${sections.join('\n\n')}\n`;
}
