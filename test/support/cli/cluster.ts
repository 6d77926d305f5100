import { createHash } from 'node:crypto';
import { findProblems, hasEmptyDir, listPasswords } from '../../../cli/release';
import { RELEASE_LABEL } from '../../../lib/internal';
import {
  type Fixture,
  fixture,
  type Kind,
  type Manifest,
  named,
  ofKind,
  type PodSpec,
} from '../manifests';
import { type Answer, type Call, failed, isSelected, type Script } from './kubectl';

const KINDS = ['configmaps', 'services', 'statefulsets.apps', 'deployments.apps', 'jobs.batch'];
const KNOWN = [
  ...KINDS,
  'cronjobs.batch',
  'networkpolicies.networking.k8s.io',
  'poddisruptionbudgets.policy',
];
const RESTARTED = 'kubectl.kubernetes.io/restartedAt';

/** A kind that only the controller creates, so no manifest has it. */
export const REVISION = 'ControllerRevision' as Kind;

const hash = (text: string) => createHash('sha256').update(text).digest('hex');
const isKind = (word: string, { kind }: Manifest) => {
  const singular = kind.toLowerCase();
  const plural = singular.replace(/y$/, 'ie').replace(/ss$/, 'sse');
  return [singular, `${plural}s`].includes(word.split('.')[0]);
};
const parseOrdinal = ({ metadata }: Manifest) => Number(/\d+$/.exec(metadata.name)?.[0]);
export const isReady = (pod: Manifest<'Pod'>) =>
  pod?.status.conditions?.[0]?.status === 'True' && !pod.metadata.deletionTimestamp;

/**
 * An API server, a StatefulSet controller and the members of a release `redis`, as far as the
 * CLI can tell. Time passes only in `tick`. What would damage a release is added to `violations`.
 */
export class FakeCluster {
  objects: Manifest[] = [];
  master = 'redis-0';
  canExpand = false;
  /** Whether a quota forbids new PVCs. */
  hasFullQuota = false;
  /** The installed CRDs, such as `certificates.cert-manager.io`. */
  crds: string[] = [];
  lostPod?: string;
  /** Its containers run, but its server never starts. */
  haltedPod?: string;
  /** Still ready, although its node has just failed. */
  silentPod?: string;
  /** Its disk is full. */
  fullPod?: string;
  /** Why the release could not fail over, although all members are ready. */
  obstacle?: string;
  /** Why every switchover fails. */
  switchoverError?: string;
  /** Why every backup fails. */
  backupError?: string;
  /** The names of the pods that were created, in order. */
  readonly created: string[] = [];
  /** Matches the permissions that `auth can-i` denies. */
  denied = /^$/;
  /** The settings that `CONFIG SET` has changed, by pod UID and name. */
  readonly settings = new Map<string, string>();
  readonly violations: string[] = [];
  /** The calls that have changed something. */
  readonly writes: string[] = [];
  /** What the members' probes print, by ordinal, instead of a healthy answer. */
  answers: Faults['answers'] = {};
  /** Answers that come first, by a pattern of the command line. */
  first: Faults['first'] = {};
  private uids = 0;
  /** By pod UID, for how many ticks it has been ready. */
  private readonly readyTicks = new Map<string, number>();

  constructor() {
    this.add('Namespace', 'shop');
    const annotations = { 'storageclass.kubernetes.io/is-default-class': 'true' };
    this.add('StorageClass', 'standard').metadata.annotations = annotations;
    for (const name of ['a', 'b', 'c', 'd', 'e'])
      this.add('Node', name, { status: { conditions: [{ type: 'Ready', status: 'True' }] } });
  }

  all = <K extends Kind>(kind: K) => ofKind(this.objects, kind);

  /** Like a field of a manifest, the result is typed as present, and is undefined if it is not. */
  find = <K extends Kind>(kind: K, name: string) =>
    this.all(kind).find(({ metadata }: Manifest) => metadata.name === name) as Manifest<K>;

  /** Each user's two passwords, as a pod read them when it was created. */
  passwordsOf = (pod: Manifest<'Pod'>): Record<string, (string | undefined)[]> =>
    Reflect.get(pod, 'passwords');

  remove(...objects: Manifest[]): void {
    this.objects = this.objects.filter((each) => !objects.includes(each));
  }

  add<K extends Kind>(kind: K, name: string, fields?: NoInfer<Fixture<K>>): Manifest<K> {
    const rest = (fields ?? {}) as Fixture;
    const labels = { [RELEASE_LABEL]: 'redis', ...rest.metadata?.labels };
    const creationTimestamp = new Date(Date.now() + this.uids).toISOString();
    const metadata = {
      uid: `${this.uids++}`,
      creationTimestamp,
      ...rest.metadata,
      name,
      namespace: 'shop',
      labels,
    };
    const added = fixture(kind, name, { ...rest, metadata } as Fixture<K>);
    this.objects.push(added);
    return added;
  }

  /** The release's status, for tests that read it too often to probe the members. */
  get state() {
    const members = Array.from({ length: this.set.spec.replicas }, (_, ordinal) => {
      const name = `redis-${ordinal}`;
      const ready = isReady(this.find('Pod', name));
      const role = ready ? this.roleOf(name) : undefined;
      const pod = name === this.lostPod ? 'its node b is not responding' : 'Running';
      const probed = (ready || name === this.haltedPod) && name !== this.silentPod;
      const persistenceFails = name === this.fullPod;
      return {
        name,
        pod,
        node: this.all('Node')[ordinal % this.all('Node').length]?.metadata.name,
        state: name === this.lostPod ? 'node-lost' : 'running',
        ready,
        probed,
        role,
        connected: ready,
        promotable: ready,
        persistenceFails,
        hasOldPassword: ready && !this.isCompatible(this.find('Pod', name)),
      };
    });
    const down = members.find(({ ready }) => !ready);
    const observed = {
      name: 'redis',
      namespace: 'shop',
      members,
      scaled: [],
      brokenServices: [],
      missingObjects: [],
      smallClaims: [],
      deletedClaims: [],
    };
    return {
      ...observed,
      master: this.master,
      members,
      unhealthy: down ? `${down.name} is not ready` : this.obstacle,
      problems: findProblems(observed as never, {
        rootCauses: [],
        replication: () => [],
        features: [],
      }),
    };
  }

  /** A user's two passwords, as the Secret has them now. */
  readPasswords(spec: PodSpec, user: string): (string | undefined)[] {
    const { secret = '', key } = listPasswords(spec).get(user) ?? {};
    const data = this.find('Secret', secret)?.data ?? {};
    return [data[String(key)], data[`${key}-other`]];
  }

  /** Whether a pod and one that starts now accept each other's password. */
  private isCompatible(pod: Manifest<'Pod'>): boolean {
    const own = this.passwordsOf(pod).default;
    const now = this.readPasswords(pod.spec, 'default');
    if (own === undefined || now[0] === undefined) return true;
    const logsInToOthers = this.all('Pod').length > 1;
    return own.includes(now[0]) && (!logsInToOthers || now.includes(own[0]));
  }

  private get set() {
    return this.find('StatefulSet', 'redis');
  }

  tick(): void {
    const isLeaving = ({ metadata }: Manifest) => metadata.deletionTimestamp;
    this.remove(...this.all('Pod').filter(isLeaving));
    for (const claim of this.all('PersistentVolumeClaim').filter(isLeaving))
      if (!this.find('Pod', claim.metadata.name.replace('data-', ''))) this.remove(claim);
    for (const pod of this.all('Pod')) this.start(pod);
    for (const set of this.all('StatefulSet')) this.reconcile(set);
    const proxy = this.find('Deployment', 'redis-proxy');
    if (proxy) proxy.status = { observedGeneration: proxy.metadata.generation };
  }

  podsOf = ({ metadata }: Manifest) =>
    this.all('Pod').filter((pod) => pod.metadata.name.startsWith(`${metadata.name}-`));

  private reconcile(set: Manifest<'StatefulSet'>): void {
    const { template, replicas } = set.spec;
    const revision = hash(JSON.stringify(template));
    if (!this.find(REVISION, revision))
      Object.assign(this.add(REVISION, revision), { data: { spec: { template } } });
    const isDone = (pod: Manifest<'Pod'>) =>
      isReady(pod) && pod.metadata.labels['controller-revision-hash'] === revision;
    for (const pod of this.podsOf(set)) if (parseOrdinal(pod) >= replicas) this.stop(pod);
    const pods: Manifest<'Pod'>[] = [];
    // The real controller fails at a pod that lacks the PVC of the template, and creates no later one.
    const isFailing = (pod: Manifest<'Pod'>) =>
      set.spec.volumeClaimTemplates && hasEmptyDir(pod.spec);
    for (let ordinal = 0; ordinal < replicas; ordinal++) {
      const isMissing = !this.find('Pod', `${set.metadata.name}-${ordinal}`);
      if (!isMissing || !pods.some(isFailing)) pods.push(this.ensurePod(set, ordinal, revision));
    }
    const next = pods.reverse().find((pod) => !isDone(pod));
    if (next && isReady(next) && set.spec.updateStrategy.type !== 'OnDelete') this.stop(next);
    const currentRevision = next ? (set.status?.currentRevision ?? revision) : revision;
    const observedGeneration = set.metadata.generation;
    const counts = {
      readyReplicas: pods.filter(isReady).length,
      availableReplicas: pods.filter(this.isAvailable).length,
    };
    Object.assign(set, {
      status: { observedGeneration, currentRevision, updateRevision: revision, ...counts },
    });
  }

  /** Two ticks stand for `minReadySeconds`. */
  isAvailable = (pod: Manifest<'Pod'>) =>
    isReady(pod) && (this.readyTicks.get(pod.metadata.uid) ?? 0) > 2;

  private ensurePod(set: Manifest<'StatefulSet'>, ordinal: number, revision: string) {
    const name = `${set.metadata.name}-${ordinal}`;
    const { template, volumeClaimTemplates } = set.spec;
    const existing = this.find('Pod', name);
    if (existing && !hasEmptyDir(existing.spec)) return existing;
    if (
      volumeClaimTemplates &&
      !this.hasFullQuota &&
      !this.find('PersistentVolumeClaim', `data-${name}`)
    ) {
      const { storageClassName = 'standard' } = volumeClaimTemplates[0].spec;
      const spec = { ...volumeClaimTemplates[0].spec, storageClassName };
      const phase = spec.storageClassName === 'broken' ? 'Pending' : 'Bound';
      this.add('PersistentVolumeClaim', `data-${name}`, { spec, status: { phase } });
    }
    if (existing) return existing;
    this.created.push(name);
    const users = [...listPasswords(template.spec).keys()];
    const passwords = users.map((user) => [user, this.readPasswords(template.spec, user)]);
    const pod = this.add('Pod', name, {
      metadata: { labels: { 'controller-revision-hash': revision } },
      spec: { ...template.spec, nodeName: 'a' },
      status: { phase: 'Pending', conditions: [{ type: 'Ready', status: 'False' }] },
    });
    return Object.assign(pod, { passwords: Object.fromEntries(passwords) });
  }

  private start(pod: Manifest<'Pod'>): void {
    if (pod.spec.containers[0].image.endsWith('.99')) {
      const waiting = { reason: 'ImagePullBackOff', message: 'no such image' };
      Object.assign(pod.status, { containerStatuses: [{ name: 'redis', state: { waiting } }] });
      return;
    }
    const claim = this.find('PersistentVolumeClaim', `data-${pod.metadata.name}`);
    if (claim?.status?.phase === 'Pending' && !hasEmptyDir(pod.spec)) return;
    const isRejected = this.all('Pod').some(
      (each) => isReady(each) && this.memberPassword(each) !== this.memberPassword(pod),
    );
    const ready = !isRejected && ![this.lostPod, this.haltedPod].includes(pod.metadata.name);
    // A pod needs two ticks, so that a caller can act too early.
    const status = ready && pod.status.phase === 'Running' ? 'True' : 'False';
    pod.status = { phase: 'Running', conditions: [{ type: 'Ready', status }] };
    const { uid } = pod.metadata;
    this.readyTicks.set(uid, isReady(pod) ? (this.readyTicks.get(uid) ?? 0) + 1 : 0);
  }

  /** The password with which a member logs in to the others. */
  private memberPassword({ spec }: Manifest<'Pod'>): string {
    const sources = spec.volumes.find(({ name }) => name === 'auth')?.projected.sources;
    if (sources === undefined) return '';
    const isOwn = ({ path }: { path: string }) => path === 'default';
    const [{ secret }] = sources.filter((each) => each.secret.items.some(isOwn));
    const [{ key }] = secret.items.filter(isOwn);
    return this.find('Secret', secret.name).data[key];
  }

  private stop(pod: Manifest<'Pod'>): void {
    pod.metadata.deletionTimestamp = 'now';
    if (pod.metadata.name === this.master)
      this.master = this.all('Pod').find(isReady)?.metadata.name ?? this.master;
  }

  protected delete(object: Manifest, _isOrphaning = false): void {
    const { kind, metadata } = object;
    if (kind === 'Pod') this.deletePod(object);
    else if (kind !== 'PersistentVolumeClaim') this.remove(object);
    else {
      const pod = `redis-${parseOrdinal(object)}`;
      const others = this.state.members.filter(({ name }) => name !== pod);
      const isDoomed = (each: Manifest) => each !== object && each.metadata.deletionTimestamp;
      const isSurplus = parseOrdinal(object) >= this.set.spec.replicas;
      const hasData = object.status?.phase !== 'Pending';
      if (hasData && (pod === this.master || others.some(({ ready }) => !ready)))
        this.violations.push(`${metadata.name} was deleted while it was needed`);
      if (hasData && !isSurplus && this.all(kind).some(isDoomed))
        this.violations.push('two PVCs are being deleted');
      metadata.deletionTimestamp = 'now';
    }
  }

  private deletePod(pod: Manifest<'Pod'>): void {
    const movesToClaim = pod.spec && hasEmptyDir(pod.spec) && this.set?.spec.volumeClaimTemplates;
    if (movesToClaim) this.checkMove(pod);
    this.stop(pod);
  }

  private checkMove(pod: Manifest<'Pod'>): void {
    const [first] = this.all('Pod')
      .filter(({ spec }) => hasEmptyDir(spec))
      .sort((a, b) => parseOrdinal(a) - parseOrdinal(b));
    // The real controller would not create it again.
    if (pod !== first) this.violations.push(`${pod.metadata.name} went too early`);
    const others = this.all('Pod').filter((each) => each !== pod);
    // While a pod is missing, no switchover can be planned, and the master hands over as it stops.
    const isComplete = others.length === this.set.spec.replicas - 1;
    const isMaster = isComplete && pod.metadata.name === this.master;
    if (isMaster || others.length === 0 || !others.every(isReady))
      this.violations.push(`${pod.metadata.name} was deleted while it was needed`);
  }

  private apply(item: Manifest) {
    const old = this.find(item.kind, item.metadata.name);
    if (old?.kind === 'StatefulSet' && item.kind === 'StatefulSet') {
      const claims = ({ spec }: typeof item) => JSON.stringify(spec.volumeClaimTemplates);
      if (claims(old) !== claims(item)) throw failed('StatefulSet "redis" is invalid: spec');
      if (item.spec.replicas < old.spec.replicas)
        this.violations.push('the apply has removed members');
    }
    this.remove(old);
    const metadata = { ...item.metadata, generation: (old?.metadata.generation ?? 0) + 1 };
    const added = this.add(item.kind, metadata.name, { ...item, metadata });
    if (old) added.metadata.creationTimestamp = old.metadata.creationTimestamp;
    Object.assign(added, { status: old && 'status' in old ? old.status : undefined });
    added.metadata.labels = { ...metadata.labels };
    return added;
  }

  private runBackup(name: string): void {
    const cronJob = this.find('CronJob', 'redis-backup');
    const type = this.backupError ? 'Failed' : 'Complete';
    this.add('Job', name, {
      metadata: { labels: { 'app.kubernetes.io/component': 'backup' } },
      spec: cronJob.spec.jobTemplate.spec,
      status: { conditions: [{ type, status: 'True' }], succeeded: this.backupError ? 0 : 1 },
    });
    if (!this.backupError) cronJob.status = { lastSuccessfulTime: '2026-12-24T02:00:10Z' };
  }

  private backupPod() {
    const result = { file: 'shop.redis.3f9a1c2e.2026-12-24T02-00-10Z.0-keys.rdb', bytes: 88 };
    const terminated = {
      exitCode: this.backupError ? 1 : 0,
      message: this.backupError ?? JSON.stringify(result),
    };
    const phase = this.backupError ? 'Failed' : 'Succeeded';
    return { status: { phase, containerStatuses: [{ state: { terminated } }] } };
  }

  /** As `kubectl rollout restart` does. */
  restart(): void {
    this.set.spec.template = JSON.parse(JSON.stringify(this.set.spec.template));
    this.set.spec.template.metadata.annotations[RESTARTED] = 'now';
    for (let tick = 0; tick < 30; tick++) this.tick();
  }

  /** An apply keeps the fields that no manifest has set. */
  private keepRestart(item: Manifest): void {
    if (item.kind !== 'StatefulSet') return;
    const time = this.set?.spec.template.metadata.annotations[RESTARTED];
    if (time) item.spec.template.metadata.annotations[RESTARTED] = time;
  }

  private roleOf(pod: string): 'master' | 'replica' {
    return pod === this.master ? 'master' : 'replica';
  }

  /** @param kinds separated by commas, as for kubectl */
  private ofKinds(kinds: string): Manifest[] {
    return this.objects.filter((object) => kinds.split(',').some((kind) => isKind(kind, object)));
  }

  private named<K extends Kind>(kind: string, name: string) {
    const objects = this.ofKinds(kind.replace(/^pvc$/, 'persistentvolumeclaim'));
    return objects.find(({ metadata }) => metadata.name === name) as Manifest<K>;
  }

  /** @param reference such as `pod/redis-0` */
  private referenced(reference: string) {
    const [kind, name] = reference.split('/');
    return this.named(kind, name);
  }

  /** Answers a call of kubectl. */
  readonly kubectl = (call: Call): Answer => {
    for (const [pattern, reply] of Object.entries(this.first ?? {}))
      if (new RegExp(pattern).test(call.line))
        return typeof reply === 'function' ? reply(call) : reply;
    return this.handle(parseRequest(call));
  };

  private handle(request: KubectlRequest): Answer {
    const { verb, args, line, given } = request;
    if (verb === 'apply') for (const item of given.items) this.keepRestart(item);
    if (verb === 'api-resources') return [...KNOWN, ...this.crds].join('\n');
    if (verb === 'auth') return this.denied.test(line) ? Object.assign(failed(''), NO) : 'yes';
    if (verb === 'get') return this.handleGet(request);
    if (verb === 'logs' || verb === 'rollout') return '';
    if (verb === 'exec') return this.handleExec(request);
    if (line.startsWith('patch pvc') && !this.canExpand)
      return failed('Error from server (Forbidden): the storageclass must support resize');
    if (args.includes('--dry-run=server')) return given?.items ?? '';
    this.writes.push(line);
    return this.handleWrite(request);
  }

  private handleGet(request: KubectlRequest): Answer {
    const { words, given } = request;
    if (given)
      return given.items.flatMap(({ kind, metadata }) => this.find(kind, metadata.name) ?? []);
    if (words[0] === 'secret') return this.printKeys(words[1]);
    if (words[1]) return this.named(words[0], words[1]);
    if (flagValue(request, '--selector=job-name=')) return [this.backupPod()];
    return this.ofKinds(words[0]).filter((object) => isSelected(request, object));
  }

  private printKeys(name: string): Answer {
    const secret = this.find('Secret', name);
    if (secret === undefined)
      return failed(`Error from server (NotFound): secrets "${name}" not found`);
    return ['keys:', ...Object.keys(secret.data ?? {})].join(' ');
  }

  private handleExec({ args, line, words: [podName] }: KubectlRequest): Answer {
    const pod = this.find('Pod', podName);
    if (line.includes('sha256sum'))
      return this.passwordsOf(pod)
        [String(args.at(-1))].map((password?: string) => hash(atob(password ?? '')))
        .join('\n');
    if (line.includes('ACL LOG')) return '["default"]\n[]\n';
    if (line.includes('has_master')) return `${parseOrdinal(this.find('Pod', this.master)) + 1}\n`;
    if (args.includes('-c') && !args.includes('redis')) {
      const ordinal = parseOrdinal(pod);
      return this.answers?.[ordinal] ?? answer(ordinal);
    }
    if (line.endsWith('INFO')) return podName === this.master ? 'role:master' : 'role:slave';
    const [, access, directive, value] = /CONFIG (GET|SET) (\S+) ?(.*)/.exec(line) ?? [];
    const setting = `${pod?.metadata.uid} ${directive}`;
    if (access === 'GET') return this.settings.get(setting) ?? '';
    if (access === 'SET') this.settings.set(setting, value);
    this.writes.push(line);
    return 'OK';
  }

  private handleWrite(request: KubectlRequest): Answer {
    const { verb, words, line, given } = request;
    if (verb === 'apply') return this.handleApply(request);
    if (verb === 'replace' && given.items) return given.items.map((item) => this.apply(item));
    if (verb === 'scale')
      this.named<'StatefulSet'>(words[0], words[1]).spec.replicas = Number(
        flagValue(request, '--replicas='),
      );
    else if (verb === 'set') this.handleSetEnv(request);
    else if (line.startsWith('create job')) this.runBackup(words[1]);
    else if (verb === 'annotate') this.handleAnnotate(request);
    else if (verb === 'patch') this.handlePatch(request);
    else if (verb === 'delete') this.handleDelete(request);
    else if (given) this.apply(given);
    else this.add('Namespace', words[1]);
    return '';
  }

  private handleApply(request: KubectlRequest): Manifest[] {
    const manager = flagValue(request, '--field-manager=') ?? 'kubectl';
    const items = request.given.items.map((item) =>
      request.args.includes('--server-side') ? managed(item, manager) : recorded(item),
    );
    return items.map((item) => this.apply(item));
  }

  private handleSetEnv({ words }: KubectlRequest): void {
    const { metadata, spec } = this.referenced(words[1]) as Manifest<'Deployment'>;
    const [name, value] = words[2].split('=');
    named(spec.template.spec.containers[0].env, name).value = value;
    metadata.generation++;
  }

  private handleAnnotate({ words }: KubectlRequest): void {
    // The last word is `key=value` to set an annotation, or `key-` to remove it.
    const [, key, value] = /^(.*?)(?:=(.*)|-)$/.exec(String(words.at(-1))) ?? [];
    for (const reference of words.slice(0, -1))
      this.named('pvc', reference.split('/')[1]).metadata.annotations = { [key]: value };
  }

  private handlePatch(request: KubectlRequest): void {
    const object = this.named(request.words[0], request.words[1]);
    const patch = JSON.parse(flagValue(request, '--patch=') as string);
    for (const [field, value] of Object.entries<object>(patch))
      Object.assign(object, { [field]: { ...Reflect.get(object, field), ...value } });
  }

  private handleDelete(request: KubectlRequest): void {
    const { args, words } = request;
    const references = words[0].includes('/') ? words : [words.join('/')];
    const targets = flagValue(request, '--selector=')
      ? this.ofKinds(words[0])
      : references.flatMap((reference) => this.referenced(reference) ?? []);
    for (const target of targets) this.delete(target, args.includes('--cascade=orphan'));
    if (!args.includes('--wait=false')) this.tick();
  }
}

interface KubectlRequest extends Call {
  readonly verb: string;
  /** The arguments after the verb, without long flags. */
  readonly words: string[];
  /** The JSON on standard input, if any. */
  readonly given: Manifest & { items: Manifest[] };
}

function parseRequest(call: Call): KubectlRequest {
  const [verb, ...words] = call.args.filter((arg) => !arg.startsWith('--'));
  return { ...call, verb, words, given: call.input === '' ? undefined : JSON.parse(call.input) };
}

function flagValue({ args }: Call, prefix: string): string | undefined {
  return args.find((arg) => arg.startsWith(prefix))?.slice(prefix.length);
}

/** `kubectl auth can-i` answers on standard output, and fails. */
const NO = { stdout: 'no\n' };

/** An object as a server-side apply stores it. */
export function managed(item: Manifest, manager: string) {
  const fieldsV1 = { 'f:metadata': { 'f:labels': { [`f:${RELEASE_LABEL}`]: {} } } };
  const managedFields = [{ manager, operation: 'Apply', fieldsV1 }];
  return { ...item, metadata: { ...item.metadata, managedFields } } as Fixture as Manifest;
}

/** An object as a client-side apply stores it. */
function recorded(item: Manifest) {
  const annotations = {
    ...item.metadata.annotations,
    'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify(item),
  };
  return { ...item, metadata: { ...item.metadata, annotations } };
}

export const labels = {
  'cdk8s-redis-ha/release': 'redis',
  'app.kubernetes.io/instance': 'redis',
};

/** A StatefulSet with no more than the command line needs to know it as a release. */
export function statefulSet(
  namespace = 'shop',
  spec: Fixture<'StatefulSet'>['spec'] = {},
  descriptor: object = {},
) {
  const group = { name: 'redis', members: 3 };
  const text = JSON.stringify({ version: 1, topology: 'sentinel', group, ...descriptor });
  const metadata = { annotations: { 'cdk8s-redis-ha/descriptor': text } };
  return {
    metadata: { name: 'redis', namespace, labels },
    spec: { replicas: 3, ...spec, template: { metadata, ...spec.template } },
  };
}

const addresses = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];

/** What is wrong with a running release, or special about it. */
export interface Faults {
  readonly pods?: { readonly [ordinal: number]: Fixture<'Pod'>['status'] };
  /** What the members answer, by their ordinals. An error stands for a kubectl that fails. */
  readonly answers?: { readonly [ordinal: number]: string | Error };
  /** The selectors of the Services for clients, by their names. */
  readonly services?: { readonly [name: string]: Record<string, string> };
  /** The declared number of members. */
  readonly members?: number;
  readonly nodes?: Error;
  readonly statefulSets?: Fixture<'StatefulSet'>[];
  /** The status of the CronJob for backups. */
  readonly backups?: Fixture<'CronJob'>['status'];
  /** A Job with its status, and that of its pod. */
  readonly job?: {
    readonly component: string;
    readonly status: Fixture<'Job'>['status'];
    readonly pod?: Fixture<'Pod'>['status'];
  };
  /** With these, it has one ready proxy, in the pod `redis-proxy`. */
  readonly proxyLabels?: Record<string, string>;
  readonly podLabels?: Record<string, string>;
  readonly nodeIsLost?: boolean;
  /** The nodes of the pods. By default, each has its own. */
  readonly nodeNames?: readonly string[];
  /** Fields of the StatefulSet's spec, and its status. */
  readonly spec?: Fixture<'StatefulSet'>['spec'];
  readonly status?: Fixture<'StatefulSet'>['status'];
  /** The revisions of the pods. */
  readonly revisions?: readonly string[];
  /** Answers that come first, by a pattern of the command line. */
  readonly first?: { readonly [pattern: string]: Answer | ((call: Call) => Answer) };
}

/** What a member's probe prints. */
export function answer(
  ordinal: number,
  { master = 0, link = 'up', used = 10, keys = 7 } = {},
): string {
  const role = ordinal === master ? 'role:master' : `role:slave\r\nmaster_link_status:${link}`;
  const replicas = [0, 1, 2]
    .filter((each) => each !== master)
    .map((each, index) => `slave${index}:ip=${addresses[each]},port=6379,offset=90`);
  const info = [
    '# Server',
    'redis_version:8.2.99',
    role,
    ...replicas,
    'master_repl_offset:100',
    `used_memory:${used}`,
    'maxmemory:100',
    'connected_clients:5',
    `db0:keys=${keys},expires=1`,
  ];
  const sentinel = ['name', 'redis', 'ip', addresses[master], 'role-reported-time', '7200000'];
  return `=== members\n${addresses.join(' ')}\n=== info\n${info.join('\r\n')}
=== sentinel\n${sentinel.join('\n')}
=== quorum\nOK 3 usable Sentinels\n=== volume\n/dev/sda 1000 100 900 10% /data\n=== certificate\n`;
}

/** What the probe of a pod without Sentinel prints. */
export const ONE_SERVER_ANSWER = answer(0)
  .replace(/=== members\n.*/, '=== members')
  .replace(/=== sentinel.*(?==== volume)/s, '=== shape\none-server\n');

const endpoint = { 'cdk8s-redis-ha/endpoint': 'master' };

/** A running release with `members: 1`. */
export const ONE_SERVER: Faults = {
  members: 1,
  spec: { replicas: 1 },
  answers: [ONE_SERVER_ANSWER],
  services: { redis: {}, 'redis-master': endpoint },
};

const volumeClaimTemplates = [{ spec: { resources: { requests: { storage: '1Gi' } } } }];
const terminated = { exitCode: 1, reason: 'Error' };

/** The same with a PVC, between two attempts to start. */
export const CRASHED_SERVER: Faults = {
  ...ONE_SERVER,
  spec: { replicas: 1, volumeClaimTemplates },
  pods: [
    {
      conditions: [],
      containerStatuses: [{ name: 'redis', restartCount: 3, state: { terminated } }],
    },
  ],
};

/** The kubectl of a cluster with a running release of three members. */
export function cluster(faults: Faults = {}): Script {
  const { pods = {}, revisions = [], backups, job, nodes, spec, status } = faults;
  const fake = new FakeCluster();
  fake.answers = faults.answers;
  fake.first = { ...(nodes && { '^get nodes': nodes }), ...faults.first };
  const group = { name: 'redis', members: faults.members ?? 3 };
  for (const set of faults.statefulSets ?? [{ ...statefulSet('shop', spec, { group }), status }])
    fake.objects.push({ kind: 'StatefulSet', ...set } as Manifest);
  fake.add('Node', 'node-0', {
    metadata: { labels: { 'topology.kubernetes.io/zone': 'north' } },
    status: { conditions: [{ type: 'Ready', status: faults.nodeIsLost ? 'Unknown' : 'True' }] },
  });
  for (const [name, selector] of Object.entries(faults.services ?? { redis: {} }))
    fake.add('Service', name, { spec: { selector } });
  addresses.forEach((clusterIP, ordinal) => {
    const persistentVolumeClaim = { claimName: `data-redis-${ordinal}` };
    fake.add('Service', `redis-${ordinal}`, { spec: { clusterIP } });
    fake.add('Pod', `redis-${ordinal}`, {
      metadata: {
        labels: {
          ...endpoint,
          ...faults.podLabels,
          'controller-revision-hash': revisions[ordinal],
        },
      },
      spec: {
        nodeName: faults.nodeNames?.[ordinal] ?? `node-${ordinal}`,
        containers: [{ name: 'redis', resources: { limits: { memory: '1Gi' } } }],
        volumes: spec?.volumeClaimTemplates && [{ name: 'data', persistentVolumeClaim }],
      },
      status: {
        phase: 'Running',
        containerStatuses: [{ restartCount: ordinal, state: {} }],
        conditions: [{ type: 'Ready', status: 'True' }],
        ...pods[ordinal],
      },
    });
  });
  const metadata = { labels: { 'app.kubernetes.io/component': job?.component, 'job-name': 'job' } };
  if (faults.proxyLabels) {
    fake.add('Deployment', 'redis-proxy', { spec: { replicas: 1 }, status: { readyReplicas: 1 } });
    fake.add('Pod', 'redis-proxy', {
      metadata: { labels: faults.proxyLabels },
      spec: { containers: [{ name: 'haproxy' }] },
      status: { conditions: [{ type: 'Ready', status: 'True' }] },
    });
  }
  if (backups) fake.add('CronJob', 'backup', { spec: {}, status: backups });
  if (job) fake.add('Job', 'job', { metadata, status: job.status });
  if (job?.pod) fake.add('Pod', 'job', { metadata, status: job.pod });
  return fake.kubectl;
}
