import type { Release } from '../release';
import type { SecretReference } from '../security';

/** What the README of a release depends on, besides the release. */
export interface ReadmeSettings {
  /** Whether redis saves its data, on a volume that outlives the pod. */
  readonly persistent: boolean;
  /** Whether it saves each write, and not only snapshots. */
  readonly appendOnly: boolean;
  /** Where the password of clients is; undefined without passwords. */
  readonly password?: SecretReference;
  readonly tls: boolean;
}

/** The first file of the ConfigMap: a dozen lines that say what happens in the pods in each event. */
export function readme(release: Release, settings: ReadmeSettings): string {
  const { password, tls } = settings;
  const events =
    release.members === 1 ? eventsOfOneMember(settings) : eventsOfSeveralMembers(release, settings);
  if (password !== undefined)
    events.push([
      'new password',
      `1. Add the new one to the Secret as ${password.key}-other. 2. Exchange it with ${password.key}. 3. Move the clients, and delete the old one. After each step: kubectl rollout restart statefulset/${release.name}, and wait for its end. If it was simply overwritten, delete all pods at once.`,
    ]);
  const login =
    password === undefined
      ? ''
      : ` The password is ${password.key} in the Secret ${password.name}: no pod starts without it.`;
  if (tls)
    events.push([
      'new certificate',
      'redis reads it within two minutes. Sentinel starts again for it, which no client notices.',
    ]);
  return `Made by cdk8s-redis-ha: use it to change settings, back up and restore. The scripts start and stop the servers.${election(release)}
Clients ask Sentinel, at ${release.name}:${release.sentinelPort}, for the master called ${release.masterName}, and write to the address that it names.${membersForWrites(release)}${login}

${events.map(([event, text]) => `${event.padEnd(18)}${text}`).join('\n')}
`;
}

type Event = [event: string, text: string];

function election({ members, failover }: Release): string {
  if (members === 1) return '';
  return ` Sentinel chooses the master, if ${failover.quorum} of the ${members} pods run. When the master has ended, its pod asks Sentinel for the next one.`;
}

function membersForWrites({ failover: { minReplicasToWrite } }: Release): string {
  if (minReplicasToWrite === 0) return '';
  return ` The master refuses writes unless ${minReplicasToWrite === 1 ? 'a replica is' : `${minReplicasToWrite} replicas are`} connected.`;
}

function eventsOfSeveralMembers(
  release: Release,
  { persistent, appendOnly }: ReadmeSettings,
): Event[] {
  const { downAfterMilliseconds, minReplicasToWrite, minReplicasMaxLagSeconds } = release.failover;
  const seconds = Math.round(downAfterMilliseconds / 1000) + 2;
  const cutOff =
    minReplicasToWrite === 0
      ? 'takes writes until it is back, and loses them'
      : `refuses writes within ${minReplicasMaxLagSeconds + 2} seconds, and loses those that it took meanwhile`;
  return [
    [
      'first boot',
      'The first member becomes the master when all members are there and none has data. The others copy from it.',
    ],
    [
      'pod stops',
      'A replica: writes go on. The master: writes pause for about a second, and none is lost. It ends when the replicas in sync have everything, and Sentinel promotes one.',
    ],
    [
      '',
      'If they lag, writes pause for up to 15 seconds, and what the promoted one lacks then is lost. If none can be promoted, redis may be down until this pod is back.',
    ],
    [
      'redis crashes',
      'If it was the master, Sentinel promotes a replica, most often within two seconds. Writes that this one did not have yet are lost. The crashed one comes back as a replica, or as master if none could be promoted.',
    ],
    [
      'node is lost',
      `After about ${seconds} seconds Sentinel replaces its master, with the losses of a crash; so too after a deletion by force, or a hang (Kubernetes restarts a server that stays silent). A master that is cut off ${cutOff}; one that wakes up can lose some seconds of writes too. The pod waits until the node is back or deleted.`,
    ],
    ...(persistent ? restartedWith(release, appendOnly) : RESTARTED_EMPTY),
    [
      'bad change',
      `The pod with the highest number gets a new image or ConfigMap first, and the others wait until it is ready: delete neither them nor their ConfigMap. Apply the old YAML to undo it. An older redis may not read the data of a newer one: replace that pod's disk too, or restore a backup if all pods got it.`,
    ],
  ];
}

const CHOOSE = 'sh /etc/redis/cli.sh CONFIG SET replica-priority 100';

const powerCut = (appendOnly: boolean) =>
  appendOnly
    ? 'With appendfsync everysec, a power cut can cost the last two seconds of writes.'
    : 'A power cut costs the writes since the last snapshot.';

const restartedWith = ({ name, failover }: Release, appendOnly: boolean): Event[] => [
  [
    'disk is full',
    appendOnly
      ? `Sentinel replaces such a master as one that hangs, and such a replica crashes. Writes need ${failover.minReplicasToWrite + 1} members with room. Enlarge the claims, if their StorageClass allows it, and writes go on. Then send each member BGREWRITEAOF: its file can have a gap.`
      : 'Snapshots fail, and by default such a master refuses writes. Enlarge the claims, if their StorageClass allows it.',
  ],
  [
    'disk is lost',
    `In one command, delete the claim data-${name}-N and the pod, and the node if it is gone for good. The new member copies the master, so no more is lost than in a crash. Keep the other pods running: else one with older data can become master by itself. If all disks are lost, redis starts empty.`,
  ],
  [
    'all pods restart',
    `The sentinels remember the last master. Unless its data is missing or looks half copied, it starts when all are there, or after 40 seconds when more than half are. ${powerCut(appendOnly)}`,
  ],
  [
    'master is lost',
    'If all replicas restarted and the last master stays away or cannot start, redis is down until you choose a copy. It overwrites all others, a master that returns later too: to keep one, copy its disk first. More than half of the pods must run.',
  ],
  [
    '',
    `Of the members with keys (DBSIZE), take the one that got data last, by a write or a copy: its log has the newest "last write". If none has this line, all may be incomplete: take the largest. To make it master within half a minute, run in its pod: ${CHOOSE}`,
  ],
];

const RESTARTED_EMPTY: Event[] = [
  ['a pod restarts', 'It has lost its data, which no volume keeps, and copies that of the master.'],
  ['all pods restart', 'All data is lost. The release starts empty, as at its first boot.'],
];

function eventsOfOneMember({ persistent }: ReadmeSettings): Event[] {
  return [
    ['pod stops', 'redis is down until the pod is back.'],
    [
      'pod is back',
      persistent
        ? 'redis starts with the data on its disk.'
        : 'redis starts empty: no volume keeps its data.',
    ],
  ];
}
