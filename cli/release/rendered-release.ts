import { randomBytes } from 'node:crypto';
import { Engine, EngineFamily } from '../../lib';
import { DATA_VOLUME, HOST_LABEL, parseVersion } from '../../lib/internal';
import { Conf } from '../conf';
import {
  type Claim,
  containerStatuses,
  filterKind,
  findByName,
  firstStatefulSets,
  isSameRelease,
  type KubeObject,
  mountedConfigMapNames,
  type ObjectUse,
  type Pod,
  type PodSpec,
  parseQuantity,
  podNames,
  podRevision,
  qualify,
  releaseName,
  type StatefulSet,
  secretUses,
} from '../kube';
import { withoutDuplicates } from '../lists';
import { printable } from '../untrusted-text';
import { findBusKey } from './bus-key';
import { type Descriptor, readDescriptor } from './descriptor';

/** A key of a Secret. Without `key`, the whole Secret. */
export interface SecretKey {
  readonly secret: string;
  readonly key?: string;
}

export const formatKey = ({ secret, key }: SecretKey): string =>
  printable(key === undefined ? `the Secret ${secret}` : `the key ${key} of the Secret ${secret}`);

export const isSameKey = (a: SecretKey, b: SecretKey) => a.secret === b.secret && a.key === b.key;

/**
 * The official image of each family, also from a mirror: `redis:8.6`, `docker.io/library/redis:8.6`,
 * `mirror.example.com/valkey/valkey@sha256:...`.
 */
const OFFICIAL_IMAGES = {
  redis: /^(.*\/library\/|library\/|docker\.io\/)?redis([:@]|$)/,
  valkey: /^(.*\/)?valkey\/valkey([:@]|$)/,
};

/** Captures the version at the start of a tag: `8.2.13` in `registry:5000/redis:8.2.13-alpine`. */
const VERSION_IN_TAG = /^[^@]*:v?(\d+(?:\.\d+){1,2})[^/]*$/;

function findVolume(pod: PodSpec, name: string) {
  return pod.volumes?.find((volume) => volume.name === name);
}

export const hasEmptyDir = (pod: PodSpec): boolean =>
  findVolume(pod, DATA_VOLUME)?.emptyDir !== undefined;

/**
 * Whether deleting a member's pod may destroy data. Its status does not tell whether it has served,
 * because Kubernetes resets `started` when a container restarts, but the emptyDir stays.
 */
export function mayHaveDataOnEmptyDir(pod: Pod): boolean {
  const server = containerStatuses(pod).find(({ name }) => name === 'redis');
  const hasClaim = findVolume(pod.spec, DATA_VOLUME)?.persistentVolumeClaim !== undefined;
  return server !== undefined && server.restartCount > 0 && !hasClaim;
}

/** The files that a pod gets from those of its ConfigMaps that are among the objects. */
export function findConfigFiles(
  pod: PodSpec | undefined,
  objects: readonly KubeObject[],
): { readonly [name: string]: string | undefined } {
  const configMaps = filterKind(objects, 'ConfigMap');
  const sources = mountedConfigMapNames(pod).map((name) => findByName(configMaps, name)?.data);
  return Object.assign({}, ...sources);
}

/**
 * Where a member reads each user's password from, by user name. The volume `auth` mounts each
 * password as a file that is named after its user.
 */
export function listPasswords(pod: PodSpec): Map<string, SecretKey> {
  const sources = findVolume(pod, 'auth')?.projected?.sources ?? [];
  const passwords = new Map<string, SecretKey>();
  for (const { secret } of sources) {
    // Skip optional keys such as `password-other`. They hold second passwords during a rotation.
    if (secret === undefined || secret.optional) continue;
    for (const { key, path: user } of secret.items ?? []) {
      passwords.set(user, { secret: secret.name ?? '', key });
    }
  }
  return passwords;
}

/** False for the internal user `members`, which is another name for `default`. */
export const hasOwnPassword = (user: string): boolean => user !== 'members';

/** In Base64, as a Secret holds it. */
export const randomPassword = () => btoa(randomBytes(24).toString('hex'));

/**
 * A release as its manifests describe it. Users patch manifests, so a setting is read from its
 * Kubernetes field if it has one. Other settings come from redis.conf, and from the descriptor: an
 * annotation that the library adds for the command line.
 *
 * An instance describes one replica group, which is one StatefulSet. For a release with several,
 * `groups` has an instance for each.
 */
export class RenderedRelease {
  readonly name: string;
  /** The name of its StatefulSet: `redis` for the pod `redis-0`, or `cache-shard1` in a cluster. */
  readonly group: string;
  readonly namespace?: string;
  readonly descriptor: Descriptor;
  /** The declared number of members. `replicas` differs from it while a release is stopped. */
  readonly members: number;
  readonly objects: readonly KubeObject[];
  /** The members' pod spec. */
  readonly pod: PodSpec;
  readonly conf: Conf;

  /** @param allObjects any list of objects that includes this release's */
  constructor(
    readonly statefulSet: StatefulSet,
    allObjects: readonly KubeObject[],
  ) {
    this.name = String(releaseName(statefulSet));
    this.group = statefulSet.metadata.name;
    this.namespace = statefulSet.metadata.namespace;
    this.descriptor = readDescriptor(statefulSet);
    this.members = this.descriptor.group.members;
    this.objects = allObjects.filter((object) => isSameRelease(object, statefulSet));
    this.pod = statefulSet.spec.template.spec;
    this.conf = new Conf(findConfigFiles(this.pod, this.objects)['redis.conf']);
  }

  /** For example `redis in shop`. */
  get title(): string {
    return qualify(this.name, this.statefulSet);
  }

  /** Unlike `objects`, this includes those in another namespace, such as a ServiceMonitor. */
  owns(object: KubeObject): boolean {
    if (releaseName(object) !== this.name) return false;
    const hasNamespacePrefix = object.metadata.name.startsWith(`${this.namespace}-${this.name}`);
    return hasNamespacePrefix || isSameRelease(object, this.statefulSet);
  }

  /** All replica groups of the release, including this one. */
  get groups(): RenderedRelease[] {
    return filterKind(this.objects, 'StatefulSet').map((set) =>
      set === this.statefulSet ? this : new RenderedRelease(set, this.objects),
    );
  }

  find<Kind extends KubeObject['kind']>(kind: Kind) {
    return filterKind(this.objects, kind).at(0);
  }

  hasService(name: string): boolean {
    return filterKind(this.objects, 'Service').some(({ metadata }) => metadata.name === name);
  }

  get memberNames(): string[] {
    return podNames(this.group, 0, this.members);
  }

  get replicas(): number {
    return this.statefulSet.spec.replicas ?? 1;
  }

  /** The server's image. */
  get image(): string {
    return this.pod.containers[0].image ?? '';
  }

  /** Undefined for a custom image. */
  get officialFamily(): string | undefined {
    return Object.entries(OFFICIAL_IMAGES).find(([, pattern]) => pattern.test(this.image))?.[0];
  }

  /** The server's version, if the image's tag tells it. A custom tag must fit the declared line. */
  get versionInTag(): string | undefined {
    const version = VERSION_IN_TAG.exec(this.image)?.[1];
    if (version === undefined || this.officialFamily !== undefined) return version;
    const [tagged, declared] = [version, this.descriptor.engine.version].map(parseVersion);
    if (tagged.major !== declared.major || tagged.minor !== declared.minor) return undefined;
    return tagged.patch === undefined ? this.descriptor.engine.version : version;
  }

  get engine(): Engine {
    // Kustomize and image updaters change the image, but not the descriptor.
    const { family, version } = this.descriptor.engine;
    const { versionInTag } = this;
    if (versionInTag === undefined) return toEngine(family, version);
    return toEngine(this.officialFamily ?? family, versionInTag);
  }

  get minReplicas(): number {
    return this.conf.number('min-replicas-to-write') ?? 0;
  }

  /** The node label whose value must differ between members, if there is one. */
  get antiAffinityKey(): string | undefined {
    const rules = this.pod.affinity?.podAntiAffinity;
    return rules?.requiredDuringSchedulingIgnoredDuringExecution?.[0]?.topologyKey;
  }

  /** Whether a node gets a second member only after every other node has one. */
  get spreadsOverNodes(): boolean {
    return (this.pod.topologySpreadConstraints ?? []).some(
      ({ topologyKey, whenUnsatisfiable, maxSkew }) =>
        topologyKey === HOST_LABEL && whenUnsatisfiable === 'DoNotSchedule' && maxSkew === 1,
    );
  }

  get claimTemplate() {
    return this.statefulSet.spec.volumeClaimTemplates?.[0];
  }

  /** Whether the data survives when all pods are gone at once. */
  get isDurable(): boolean {
    return this.claimTemplate !== undefined && this.conf.persistence !== 'none';
  }

  /** Each user's password. */
  get passwords(): Map<string, SecretKey> {
    return listPasswords(this.pod);
  }

  /** Undefined unless this is a cluster with a password, but without TLS. */
  get busKey(): SecretKey | undefined {
    return findBusKey(this.pod);
  }

  /** The Secrets that a member needs to start, except the one that cert-manager creates. */
  get secrets(): SecretKey[] {
    const issuedSecret = this.find('Certificate')?.spec.secretName;
    const required = secretUses(this.pod).filter(
      ({ name, optional }) => !optional && name !== issuedSecret,
    );
    return withoutDuplicates(required.flatMap(toSecretKeys));
  }

  /** The settings that say where the certificate comes from, to compare with another release's. */
  get certificateSource(): unknown[] {
    const { secret, projected } = findVolume(this.pod, 'tls') ?? {};
    return [
      secret?.secretName,
      secret?.items,
      projected?.sources,
      this.find('Certificate')?.spec.issuerRef,
    ];
  }

  /** `no`, `optional` or `yes`; undefined without TLS. */
  get clientAuthentication(): string | undefined {
    return this.conf.value('tls-auth-clients');
  }

  /** The pods that its StatefulSet has created, even those beyond the declared number. */
  filterPods(objects: readonly KubeObject[]): Pod[] {
    return filterKind(objects, 'Pod').filter(
      (pod) => withoutOrdinal(pod) === this.group && podRevision(pod) !== undefined,
    );
  }

  /** The PVCs of this group, including those of members that have been removed. */
  filterClaims(objects: readonly KubeObject[]): Claim[] {
    return filterKind(objects, 'PersistentVolumeClaim').filter(
      (claim) => withoutOrdinal(claim) === claimName(this.group),
    );
  }

  /**
   * The PVCs of all groups, including groups that have been removed.
   *
   * @param objects only objects with the release's label. Names are matched by their prefix, so the
   * release `redis` would also match `data-redis-cache-0` of the release `redis-cache`.
   */
  filterAllClaims(objects: readonly KubeObject[]): Claim[] {
    return filterKind(objects, 'PersistentVolumeClaim').filter(({ metadata }) =>
      metadata.name.startsWith(claimName(`${this.name}-`)),
    );
  }

  /** Whether a PVC from `filterClaims` belongs to one of its present members. */
  usesClaim({ metadata }: Claim): boolean {
    if (this.claimTemplate === undefined) return false;
    return this.memberNames.map(claimName).includes(metadata.name);
  }
}

function toSecretKeys({ name: secret, keys }: ObjectUse): SecretKey[] {
  if (keys.length === 0) return [{ secret }];
  return keys.map((key) => ({ secret, key }));
}

/** The releases that these objects belong to, each with its first group. */
export const listReleases = (objects: readonly KubeObject[]) =>
  firstStatefulSets(objects).map((set) => new RenderedRelease(set, objects));

/** The name of a member's PVC. */
export const claimName = (pod: string) => `${DATA_VOLUME}-${pod}`;

/** `redis` for the pod `redis-2`. */
const withoutOrdinal = ({ metadata }: KubeObject) => metadata.name.replace(/-\d+$/, '');

/** The storage that a PVC or a PVC template requests. */
export const requestedSize = (claim?: Partial<Pick<Claim, 'spec'>>) =>
  claim?.spec?.resources?.requests?.storage;

export const requestedBytes = (claim?: Partial<Pick<Claim, 'spec'>>): number =>
  parseQuantity(requestedSize(claim));

export const toEngine = (family: string, version: string) =>
  Engine.fromImage({
    image: `${family}:${version}`,
    family: family === 'redis' ? EngineFamily.REDIS : EngineFamily.VALKEY,
    version,
  });
