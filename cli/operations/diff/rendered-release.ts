import { Engine, EngineFamily } from '../../../lib';
import {
  inSameNamespace,
  type Manifest,
  type Pair,
  releaseOf,
  replicasOf,
  type Spec,
} from '../../kube/manifest';
import { directivesIn } from './differences';

/** A key of a Secret. Without `key`, the whole Secret. */
export interface SecretKey {
  readonly secret: string;
  readonly key?: string;
}

/** Facts that only a running release can provide. `undefined` means unknown. */
export interface Cluster {
  /** The bytes that count toward `maxmemory`. */
  usedMemory(release: Facts): number | undefined;
  hasSecret(release: Facts, key: SecretKey): boolean | undefined;
}

/** A release before and after an apply. */
export interface Change {
  readonly before: Facts;
  readonly after: Facts;
  /** Its objects that exist on both sides. */
  readonly pairs: readonly Pair[];
  /** Absent when two files are compared. */
  readonly cluster?: Cluster;
}

const OFFICIAL_IMAGE =
  /^(?:docker\.io\/)?(?:(?:library\/)?redis|valkey\/valkey):(\d+(?:\.\d+){1,2})/;

/** The settings of a release, read back from its manifests. */
export class Facts {
  readonly name: string;
  readonly namespace?: string;
  readonly objects: readonly Manifest[];
  /** The members' pod spec. */
  readonly pod: Spec;
  /** The files in the members' ConfigMap. */
  readonly files: { readonly [name: string]: string | undefined };

  /** @param all any list of objects that includes this release's */
  constructor(
    readonly statefulSet: Manifest,
    all: readonly Manifest[],
  ) {
    this.name = statefulSet.metadata.name;
    this.namespace = statefulSet.metadata.namespace;
    this.objects = all.filter(
      (each) => releaseOf(each) === this.name && inSameNamespace(each, statefulSet),
    );
    this.pod = statefulSet.spec?.template?.spec ?? {};
    this.files = this.filesOf(this.pod);
  }

  private filesOf({ volumes = [] }: Spec): Facts['files'] {
    const name = volumes.find((each: Spec) => each.name === 'config')?.configMap?.name;
    return this.objects.find((each) => each.data && each.metadata.name === name)?.data ?? {};
  }

  private env(name: string): string | undefined {
    const redis = this.pod.containers?.find((each: Spec) => each.name === 'redis');
    return redis?.env?.find((each: Spec) => each.name === name)?.value;
  }

  private volume(name: string): Spec | undefined {
    return this.pod.volumes?.find((each: Spec) => each.name === name);
  }

  object(kind: string): Manifest | undefined {
    return this.objects.find((each) => each.kind === kind);
  }

  /** The arguments of each line with this directive. */
  directives(name: string, file = 'redis.conf'): string[] {
    return directivesIn(this.files[file])
      .filter((line) => line.startsWith(`${name} `))
      .map((line) => line.slice(name.length + 1));
  }

  /** The value that the server uses: the last one, without quotes. */
  directive(name: string, file = 'redis.conf'): string | undefined {
    return this.directives(name, file).at(-1)?.replaceAll(/["']/g, '');
  }

  /** Not the replicas of the StatefulSet, which are 0 while a release is stopped. */
  get members(): number {
    return this.env('MEMBERS')?.split(' ').length ?? replicasOf(this.statefulSet);
  }

  get engine(): Engine | undefined {
    // Kustomize and image updaters change the tag, but not the labels. `kubectl rollout undo`
    // restores the labels of the pods, but not those of the StatefulSet.
    const [, tag] = OFFICIAL_IMAGE.exec(this.pod.containers?.[0]?.image) ?? [];
    const labels = this.statefulSet.spec?.template?.metadata?.labels;
    const version = tag ?? labels?.['app.kubernetes.io/version'];
    const isValkey = /\bvalkey-(server|cli)\b/.test(
      `${this.files['release.env']} ${JSON.stringify(this.pod.containers?.[0])}`,
    );
    const family = isValkey ? EngineFamily.VALKEY : EngineFamily.REDIS;
    return version
      ? Engine.fromImage({ image: `${family}:${version}`, family, version })
      : undefined;
  }

  get masterName(): string | undefined {
    return this.directive('sentinel monitor', 'sentinel.conf')?.split(' ')[0];
  }

  get quorum(): number {
    return Number(this.directive('sentinel monitor', 'sentinel.conf')?.split(' ').at(-1));
  }

  get minReplicas(): number {
    return Number(this.directive('min-replicas-to-write') ?? 0);
  }

  /** A directive's size in bytes; NaN if it is not set. */
  size(name: string): number {
    const text = this.directive(name) ?? '';
    const [, digits, prefix, binary] = /^(\d+)([kmg]?)(b?)$/i.exec(text) ?? [];
    const power = prefix ? 'kmg'.indexOf(prefix.toLowerCase()) + 1 : 0;
    return Number(digits) * (binary ? 1024 : 1000) ** power;
  }

  /** In bytes. */
  get maxmemory(): number {
    return this.size('maxmemory') || Number.POSITIVE_INFINITY;
  }

  /** In bytes. A server allocates it only once it has a replica. */
  get backlog(): number {
    return this.members > 1 ? this.size('repl-backlog-size') : 0;
  }

  get databases(): number {
    return Number(this.directive('databases') ?? 16);
  }

  /** The file that a server loads when it starts. */
  get persistence(): 'aof' | 'rdb' | 'none' {
    if (this.directive('appendonly')?.toLowerCase() === 'yes') return 'aof';
    return /\d/.test(this.directive('save') ?? '') ? 'rdb' : 'none';
  }

  get claimTemplate(): Spec | undefined {
    return this.statefulSet.spec?.volumeClaimTemplates?.[0];
  }

  /** Whether the data survives when all pods are gone at once. */
  get isDurable(): boolean {
    return this.claimTemplate !== undefined && this.persistence !== 'none';
  }

  /** Each user's password. */
  get passwords(): Map<string, SecretKey> {
    const sources: Spec[] = this.volume('auth')?.projected?.sources ?? [];
    return new Map(
      sources.flatMap(({ secret }) =>
        (secret?.optional ? [] : (secret?.items ?? [])).map(({ key, path }: Spec) => [
          path,
          { secret: secret.name, key },
        ]),
      ),
    );
  }

  get auth(): 'none' | 'password' | 'users' {
    const users = [...this.passwords.keys()];
    if (users.length === 0) return 'none';
    return users.every((user) => user === 'default' || user === 'members') ? 'password' : 'users';
  }

  get hasPasswordlessDiscovery(): boolean {
    return this.passwords.has('members');
  }

  /** Where the certificate comes from; undefined without TLS. */
  get certificate(): object | undefined {
    const { secretName, items } = this.volume('tls')?.secret ?? {};
    return secretName && { secretName, items, issuer: this.object('Certificate')?.spec?.issuerRef };
  }

  /** `no`, `optional` or `yes`; undefined without TLS. */
  get clientAuthentication(): string | undefined {
    return this.directive('tls-auth-clients');
  }

  /** Whether the proxy encrypts on behalf of its clients; undefined without a proxy. */
  get proxyOriginatesTls(): boolean | undefined {
    const text = this.filesOf(this.object('Deployment')?.spec?.template?.spec ?? {})['haproxy.cfg'];
    return text === undefined ? undefined : / ssl verify /.test(text);
  }

  get restores(): boolean {
    return this.objects.some(
      ({ kind, metadata }) => kind === 'Service' && metadata.name === `${this.name}-restore`,
    );
  }

  /** Whether the members replicate from an external server. */
  get follows(): 'migration' | 'standby' | undefined {
    if (this.files['source.env'] === undefined) return undefined;
    return this.files['take-over.sh'] === undefined ? 'standby' : 'migration';
  }

  /** The Secrets that a member needs to start, except the one that cert-manager creates. */
  get secrets(): SecretKey[] {
    const { volumes = [], containers = [], initContainers = [] } = this.pod;
    const references: Spec[] = [
      ...volumes.flatMap(({ secret, projected }: Spec) => [
        secret,
        ...(projected?.sources ?? []).map((source: Spec) => source.secret),
      ]),
      ...[...containers, ...initContainers].flatMap(({ env = [] }) =>
        env.map(({ valueFrom }: Spec) => valueFrom?.secretKeyRef),
      ),
    ];
    return references
      .filter((each) => each && !each.optional)
      .flatMap(({ secretName, name, key, items = [{ key }] }): SecretKey[] =>
        items.map((item: Spec) => ({ secret: secretName ?? name, key: item.key })),
      )
      .filter(({ secret }) => secret !== this.object('Certificate')?.spec?.secretName)
      .filter((each, index, all) => all.findIndex((other) => isSameKey(each, other)) === index);
  }
}

export const isSameKey = (one: SecretKey, other: SecretKey) =>
  one.secret === other.secret && one.key === other.key;
