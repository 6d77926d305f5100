// What Sentinel adds to the table of changes: its own rows and steps, including those for the proxy
// and migrations. cli/changes/table.ts explains the rows.

import { ORIGINATES_TLS_ANNOTATION, REDIS_PORT, SENTINEL_PORT } from '../../../lib/internal';
import { guide } from '../../command-lines';
import { Conf } from '../../conf';
import { filterKind, findByName } from '../../kube';
import { findConfigFiles, parseFields, type RenderedRelease, scriptCommand } from '../../release';
import {
  CONTAINER_PROPS,
  describeLogins,
  describeMemberCounts,
  differs,
  EXEC_PERMISSION,
  endsMigration,
  execAction,
  FULL_RESTART_STEPS,
  hasAuth,
  hasTls,
  isMigrating,
  PLACEMENT_PROPS,
  staysOn,
} from '../change';
import type { StepType } from '../step-types';
import type { Change, Row } from '../topology';
import { findMasterAddress } from './shape';

/** Reads the name from a line such as `sentinel monitor mymaster 10.0.0.1 6379 2`. */
function masterName({ pod, objects }: RenderedRelease): string | undefined {
  const conf = new Conf(findConfigFiles(pod, objects)['sentinel.conf']);
  const monitor = conf.values('sentinel').find((value) => value.startsWith('monitor '));
  return monitor?.split(' ')[1];
}

/**
 * Whether clients can ask Sentinel for the master without a password. Only then does the release
 * have the internal user `members`, with which its own pods log in to Sentinel.
 */
const hasPasswordlessDiscovery = ({ passwords }: RenderedRelease) => passwords.has('members');

const findProxy = (release: RenderedRelease) => release.find('Deployment')?.spec.template;

const isOneServer = ({ members }: RenderedRelease) => members === 1;

/** Whether one server becomes several members with Sentinel. */
const grows = ({ before, after }: Change) => isOneServer(before) && !isOneServer(after);

const goesBackToOne = ({ before, after }: Change) => !isOneServer(before) && isOneServer(after);

/** Whether clients can reach the master under one host name. */
const hasMasterAddress = (release: RenderedRelease) =>
  isOneServer(release) || findProxy(release) !== undefined;

/** Whether the Service `<name>` has the Redis port. Undefined if there is no such Service. */
function hasClientRedisPort({ name, objects }: RenderedRelease): boolean | undefined {
  const service = findByName(filterKind(objects, 'Service'), name);
  return service?.spec.ports?.some(({ port }) => port === REDIS_PORT);
}

/** How long the election and the proxy's health checks take once the master counts as down. */
const ELECTION_SECONDS = 3;

/** The old server has no Sentinel to hand over with, so the new ones must notice that it is gone. */
function describeGrowthCost({ after }: Change): string {
  const settings = findConfigFiles(after.pod, after.objects)['release.env'] ?? '';
  const downAfterSeconds = Number(parseFields(settings).DOWN_AFTER_MS) / 1000;
  return `writes stop once, for about ${Math.ceil(downAfterSeconds) + ELECTION_SECONDS} s`;
}

/** Whether a proxy accepts clients without TLS, and encrypts on their behalf. */
const originatesTls = (release: RenderedRelease) =>
  findProxy(release)?.metadata.annotations?.[ORIGINATES_TLS_ANNOTATION] !== undefined;

/**
 * Whether anyone could reach the members through the proxy, while the two run different revisions.
 * That happens if the proxy expects the members to ask for a password, but they ask only for a
 * client certificate, which the proxy presents on behalf of every client.
 */
function proxyExposesMembers(
  proxyRevision: RenderedRelease,
  memberRevision: RenderedRelease,
): boolean {
  const reliesOnPassword = originatesTls(proxyRevision) && hasAuth(proxyRevision);
  const requiresOnlyCertificate =
    !hasAuth(memberRevision) && memberRevision.clientAuthentication === 'yes';
  return reliesOnPassword && requiresOnlyCertificate;
}

/** One flag for each protection of Sentinel and the proxy. `diff` notices when one changes. */
export function accessRequirements(release: RenderedRelease): boolean[] {
  const sentinelRequiresPassword = hasAuth(release) && !hasPasswordlessDiscovery(release);
  const allClientsRequireTls = hasTls(release) && !originatesTls(release);
  return [sentinelRequiresPassword, allClientsRequireTls];
}

/** The users that only the release's own pods log in as. */
export const INTERNAL_USERS = ['default', 'members', 'exporter', 'proxy'];

export function describeConnection(release: RenderedRelease): string[][] {
  const { name, namespace, descriptor } = release;
  const tlsNote = descriptor.tls ? ', with TLS' : '';
  const logins = describeLogins(release, INTERNAL_USERS);
  const address = findMasterAddress(filterKind(release.objects, 'Service'));
  const host = ['Host', `${address}${originatesTls(release) ? '' : tlsNote}`];
  if (isOneServer(release)) return [host, ...logins];
  return [
    ...(hasMasterAddress(release) ? [host] : []),
    ['Sentinel', `${name}.${namespace}.svc:${SENTINEL_PORT}${tlsNote}`],
    ['Master name', String(masterName(release))],
    ...logins,
  ];
}

/** Ends a sentence that advises how to move the data to another release. */
export const dataTransfer = `create a second release and copy the data: ${guide('copy-data')}.`;

/** Like `dataTransfer`, for data that comes from a RedisCluster. */
export const conversion =
  'move the data to a second release by hand, because no command takes it from a `RedisCluster` ' +
  `to a \`Redis\`: ${guide('operate-shards/go-back-to-sentinel')}.`;

export const changeSteps: { readonly [id: string]: StepType<Change> } = {
  'leave-client-redis-port': {
    text:
      "Move any client of port 6379 on the release's own Service to Sentinel, or add the proxy and " +
      'use its Service: ' +
      `${guide('connect-an-app')}.`,
  },
  'check-source': {
    text:
      'Check that the new source server has the right data. All data in this release is ' +
      'overwritten.',
  },
  'take-over': {
    text:
      'Make this release take over from the source, unless it already has. See ' +
      `${guide('move-a-running-redis')}.`,
    title: 'Taking over from the source',
    needs: [EXEC_PERMISSION],
    endsMigration: true,
    isDue: ({ replacesPods }, { isAsked }) => isAsked && replacesPods,
    onlyIf: 'not-applied',
    actions: ({ before }) => [execAction(`${before.name}-0`, scriptCommand('take-over.sh'))],
  },
};

export const revisedRows: { readonly [id: string]: Partial<Row> } = {
  'more-members': {
    when: (change) => change.after.members > change.before.members && !grows(change),
  },
};

export const changeRows: readonly Row[] = [
  {
    id: 'growth',
    title: 'Grow from one server to several members',
    props: ['members', 'proxy.enabled'],
    reason:
      'The host `<name>-headless` now also leads to read-only replicas, as does `<name>` if it ' +
      'keeps port 6379. ' +
      'If you have set `maxmemory`, a larger replication backlog takes a part of it.',
    background:
      `Writes stop once, for about \`failover.downAfter\` plus ${ELECTION_SECONDS} seconds: ` +
      `see ${guide('start-with-one-server/add-failover')}.`,
    when: grows,
    describe: describeMemberCounts,
    describeCost: describeGrowthCost,
  },
  {
    id: 'growth-without-proxy',
    title: 'Grow from one server without the proxy',
    props: ['members', 'proxy.enabled'],
    steps: ['update-clients'],
    reason: 'Clients must ask Sentinel for the master. To keep `<name>-master`, add `proxy: {}`.',
    when: (change) => grows(change) && !hasMasterAddress(change.after),
  },
  {
    id: 'client-redis-port',
    title: 'Remove port 6379 from the client Service',
    props: ['services.clientRedisPort', 'members'],
    steps: ['leave-client-redis-port'],
    reason:
      'Connections to `<name>:6379` then fail. With Sentinel, that port leads to replicas too, so ' +
      'it exists only with `services.clientRedisPort: true`, for clients that only read.',
    background:
      'The variables from `connect()` never use that port. To add it, a plain apply is enough.',
    when: ({ before, after }) =>
      hasClientRedisPort(before) === true && hasClientRedisPort(after) === false,
  },
  {
    id: 'back-to-one',
    title: 'Go back from several members to one server',
    props: ['members'],
    reason: 'The member that remains may have outdated data, so its server would not start.',
    alternative:
      'Keep the members, or take a backup and restore it into a new release with `members: 1`: ' +
      `${guide('back-up/restore-into-a-new-release')}.`,
    when: goesBackToOne,
    describe: describeMemberCounts,
  },
  {
    id: 'failover',
    title: 'Change failover or Sentinel settings',
    props: [
      'failover.{quorum,downAfter,timeout}',
      'failover.{minReplicasToWrite,minReplicasMaxLag,allowMinorityWrites}',
      'sentinelConfig',
      `resources.sentinel.${CONTAINER_PROPS}`,
      'metrics.{sentinel,sentinelPort}',
    ],
    reason: 'The old and new settings can coexist during the rollout.',
  },
  {
    id: 'master-name',
    title: 'Change the master name',
    props: ['masterName'],
    steps: FULL_RESTART_STEPS,
    reason:
      'The old Sentinels do not know the new name, so a rolling update stops at the first pod.',
    when: (change) => differs(change, masterName) && !grows(change) && !goesBackToOne(change),
    describe: ({ before, after }) => `${masterName(before)} -> ${masterName(after)}`,
  },
  {
    id: 'discovery',
    title: 'Turn passwordless discovery on or off',
    props: ['passwordlessDiscovery'],
    steps: FULL_RESTART_STEPS,
    reason:
      'The change replaces the user that members use to log in to Sentinel. Clients must also ' +
      'start or stop sending a password to Sentinel.',
    when: (change) => staysOn(change, hasAuth) && differs(change, hasPasswordlessDiscovery),
  },
  {
    id: 'proxy',
    title: 'Add, change or remove the proxy',
    props: [
      'proxy.{enabled,replicas,image}',
      `proxy.resources.${CONTAINER_PROPS}`,
      `proxy.placement.${PLACEMENT_PROPS}`,
    ],
    reason: 'Clients reconnect when proxy pods are replaced.',
  },
  {
    id: 'proxy-exposure',
    title: 'Change the password together with a proxy that has a client certificate',
    props: ['auth', 'proxy.tls'],
    reason:
      'Proxies and members are replaced independently. In between, anyone could use the proxy to ' +
      'reach members that require only a certificate.',
    alternative: 'Make one change at a time, and wait for each rollout.',
    when: ({ before, after }) =>
      proxyExposesMembers(before, after) || proxyExposesMembers(after, before),
  },
  {
    id: 'proxy-tls',
    title: "Change the proxy's TLS mode",
    props: ['proxy.tls'],
    steps: ['update-clients'],
    reason: 'Clients of `<name>-master` must start or stop using TLS.',
    when: (change) =>
      staysOn(change, hasTls) &&
      staysOn(change, hasMasterAddress) &&
      differs(change, originatesTls),
  },
  {
    id: 'fewer-members-with-source',
    title: 'Remove members during a migration',
    props: ['members'],
    reason: 'A removed member may hold the newest data, or may already be the master.',
    alternative: 'End the migration first.',
    when: ({ before, after }) => after.members < before.members && isMigrating(after),
  },
  {
    id: 'add-source',
    title: 'Add `migration` to an installed release',
    props: ['migration'],
    reason:
      'Only a new release can replicate from another server. An installed release already has ' +
      'its own master and data.',
    alternative: 'Create a second release, or delete the StatefulSet and its PVCs first.',
    when: ({ before, after }) => !isMigrating(before) && isMigrating(after),
  },
  {
    id: 'other-source',
    title: 'Change the source of a migration',
    props: ['migration.from'],
    steps: ['check-source'],
    dataRisk: 'overwritten',
    reason: 'Each new pod replaces its data with the data of the new source server.',
    when: (change) =>
      staysOn(change, isMigrating) && differs(change, ({ descriptor }) => descriptor.migratesFrom),
  },
  {
    id: 'end-migration',
    title: 'Remove `migration`',
    props: ['migration'],
    steps: ['take-over'],
    reason: 'The release has no master until it takes over from the source.',
    background:
      'If you have already removed `migration` without a takeover, undo that first: add the ' +
      'setting back, then delete the PVC of the pod that restarted, and the pod itself.',
    when: endsMigration,
  },
];
