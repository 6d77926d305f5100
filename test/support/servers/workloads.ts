import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Chart } from 'cdk8s';
import { Redis as Client, type RedisOptions } from 'ioredis';
import { Auth, type Engine } from '../../../lib';
import { ZONE_LABEL } from '../../../lib/core';
import { createChart } from '..';
import { field, Load, type LoadOptions, type ShardsLoadOptions, type TlsOptions } from '../load';
import { find, type Kind, type Manifest, ofKind } from '../manifests';
import type { InstalledEngine } from './engines';
import { type ContainerManifest, Pod, writeFiles } from './kubelet';
import { Network, type NetworkFamily, TEST_HOST } from './network';
import { until } from './poll';

/** Every character that a shell, a conf file or a protocol could read wrong. */
export const PASSWORD = `p"a'ss \\w$HOME \`x\` #;%s*{}&|<>~!\\n`;

/** The number of the address of all Jobs. */
export const JOB = 99;

/** The most members of a StatefulSet that is followed by another. */
const STRIDE = 3;

/** The number of a member, and of its address. In the first StatefulSet, that is its ordinal. */
export const memberNumber = (group: number, ordinal: number) => group * STRIDE + ordinal;

/** The node of an address, out of three. The members of a small StatefulSet share none. */
export const nodeOf = (number: number) => (Math.floor(number / STRIDE) + number) % 3;

/** A pod that a StatefulSet asks for. */
export interface Member {
  readonly number: number;
  readonly name: string;
  readonly statefulSet: Manifest<'StatefulSet'>;
}

interface CommonProps {
  readonly engine?: Engine;
  readonly auth?: Auth;
}

export interface WorkloadsProps<Props> {
  readonly engine: InstalledEngine;
  readonly redis?: Props;
  /** The name of the release. Sentinel's name of the master stays `redis`. @default 'redis' */
  readonly name?: string;
  /** @default 'shop' */
  readonly namespace?: string;
  /** The family of all addresses. @default 'IPv4' */
  readonly family?: NetworkFamily;
  /** The program of the exporter's image. @default - the exporters do not run */
  readonly exporter?: string;
  /**
   * The Secrets of the namespace: their keys, by their names.
   *
   * @default - the Secret `redis` with the password
   */
  readonly secrets?: Record<string, Record<string, string>>;
  /** The user's own ConfigMaps: their keys, by their names. @default - none */
  readonly configMaps?: Record<string, Record<string, string>>;
  /** Whether pods know their node's zone, as from Kubernetes 1.35 on. @default false */
  readonly hasZones?: boolean;
  /** How clients of the test log in and encrypt. @default - with the password */
  readonly client?: { username?: string; password?: string; tls?: TlsOptions };
  /** A folder that comes first in PATH, as with busybox. */
  readonly programs?: string;
  /** The size of each volume. @default - that of this machine's disk */
  readonly volumeMegabytes?: number;
  /** The folder of a cgroup for a pod's container. @default - no limits */
  readonly cgroup?: (pod: string, container: ContainerManifest) => string | undefined;
  /** The folder of another release, whose volumes this one takes over. */
  readonly volumes?: string;
  /** Props that depend on the addresses of this machine. They are read at each `apply`. */
  readonly jobs?: (network: Network) => Props;
}

/** A release on this machine: the manifests of the library, unchanged, with real servers. */
export abstract class LocalWorkloads<Props extends CommonProps = CommonProps> {
  readonly network: Network;
  readonly folder = mkdtempSync(join(tmpdir(), 'redis-release-'));
  readonly name: string;
  readonly secrets: Record<string, Record<string, string>>;
  private readonly configMaps: Record<string, Record<string, string>>;
  readonly client: { username?: string; password?: string; tls?: TlsOptions };
  /** The members that run, by their numbers. */
  readonly pods: (Pod | undefined)[] = [];
  manifests: Manifest[];
  private engine: InstalledEngine;
  /** The pods of Deployments, by their components. */
  protected readonly deployed = new Map<string, { pod: Pod; address: number; spec: PodSpec }>();
  private readonly loads: Load[] = [];
  /** The numbers of all members that have run, by their names. Their volumes outlive them. */
  readonly started = new Map<string, number>();
  /** Every pod that has run, also those that have ended. */
  private readonly history: Pod[] = [];
  private readonly mounted = new Set<string>();

  constructor(private readonly props: WorkloadsProps<Props>) {
    this.network = new Network(props.family);
    this.name = props.name ?? 'redis';
    const hasPassword = JSON.stringify(props.redis?.auth) !== JSON.stringify(Auth.none());
    this.secrets = props.secrets ?? { redis: { 'redis-password': `${PASSWORD}\n` } };
    this.configMaps = { ...props.configMaps };
    this.client = props.client ?? (hasPassword ? { password: PASSWORD } : {});
    this.engine = props.engine;
    this.manifests = this.render(props.redis);
  }

  protected abstract define(chart: Chart, props: Props): void;

  /** Waits until the release could lose a master now. */
  abstract settled(seconds?: number): Promise<unknown>;

  /** The members of each StatefulSet. */
  get groups(): Member[][] {
    return ofKind(this.manifests, 'StatefulSet').map((statefulSet, group) =>
      Array.from({ length: statefulSet.spec.replicas }, (_, ordinal) => ({
        number: memberNumber(group, ordinal),
        name: `${statefulSet.metadata.name}-${ordinal}`,
        statefulSet,
      })),
    );
  }

  /** The numbers of all members. */
  get numbers(): number[] {
    return this.groups.flat().map(({ number }) => number);
  }

  /** The numbers of the pods that run, which may include former members. */
  get running(): number[] {
    return this.pods.flatMap((pod, number) => (pod ? [number] : []));
  }

  /** The numbers of the addresses of all members and Deployments. */
  get addresses(): number[] {
    return [...this.numbers, ...[...this.deployed.values()].map(({ address }) => address)];
  }

  member(which: number | string): Member {
    const found = this.groups.flat().find(({ number, name }) => which === number || which === name);
    if (found === undefined) throw new Error(`the release has no member ${which}`);
    return found;
  }

  /** Other settings, for the pods that start from now on. */
  apply(redis: Props, engine = this.engine): void {
    this.engine = engine;
    this.manifests = this.render(redis);
  }

  render(redis?: Props): Manifest[] {
    const chart = createChart(this.props.namespace ?? 'shop');
    const jobs = this.props.jobs?.(this.network);
    this.define(chart, { engine: this.engine.engine, ...jobs, ...redis } as Props);
    return JSON.parse(JSON.stringify(chart.toJson()));
  }

  /** Starts the pods that do not run, all or some of them. */
  start(...numbers: number[]): void {
    for (const number of numbers.length > 0 ? numbers : this.numbers) {
      if (this.pods[number]) continue;
      const { name, statefulSet } = this.member(number);
      const { spec } = statefulSet.spec.template;
      this.started.set(name, number);
      this.pods[number] = this.run(name, number, spec, { data: this.dataDirectory(number) });
    }
  }

  /**
   * Runs a pod with the containers that have a command here: the images of the others are not on
   * this machine.
   */
  run(name: string, address: number, spec: PodSpec, claims: Record<string, string> = {}): Pod {
    const folder = join(this.folder, `${name}.${this.history.length}`);
    mkdirSync(folder);
    const volumes = Object.fromEntries(
      spec.volumes.map((volume) => [volume.name, this.volume(volume, join(folder, volume.name))]),
    );
    for (const claim of Object.values(claims)) this.makeVolume(claim);
    const pod = new Pod(
      name,
      spec.containers.flatMap((container) => {
        if (container.command !== undefined) return [container];
        const { exporter } = this.props;
        return exporter && container.name.endsWith('exporter')
          ? [{ ...container, command: [exporter] }]
          : [];
      }),
      {
        network: this.network.join(address),
        folder,
        volumes: { ...claims, ...volumes },
        environment: {
          ...this.services(),
          'FIELD spec.nodeName': `node-${nodeOf(address)}`,
          [`FIELD metadata.labels['${ZONE_LABEL}']`]: this.props.hasZones
            ? `zone-${nodeOf(address)}`
            : '',
          'FIELD status.podIPs': this.network.address(address),
        },
        path: [this.props.programs, this.engine.programs, '/usr/sbin:/usr/bin:/sbin:/bin']
          .filter(Boolean)
          .join(':'),
        graceSeconds: spec.terminationGracePeriodSeconds ?? 30,
        cgroup: (container) => this.props.cgroup?.(name, container),
      },
    );
    this.history.push(pod);
    return pod;
  }

  /** Starts the one pod of a Deployment. An earlier one must have ended. */
  protected deploy(component: string, address: number): Pod {
    const spec = this.deploymentSpec(component);
    const pod = this.run(`${this.name}-${component}`, address, spec);
    this.deployed.set(component, { pod, address, spec });
    return pod;
  }

  /** Recreates the pods of Deployments that run and whose templates have changed. */
  async rollDeployments(): Promise<void> {
    for (const [component, { pod, address, spec }] of this.deployed) {
      if (JSON.stringify(spec) === JSON.stringify(this.deploymentSpec(component))) continue;
      await pod.stop();
      this.deploy(component, address);
    }
  }

  private deploymentSpec(component: string): PodSpec {
    return this.manifest('Deployment', `${this.name}-${component}`).spec.template.spec;
  }

  private get allPods(): Pod[] {
    const deployed = [...this.deployed.values()].map(({ pod }) => pod);
    return [...this.running.map((number) => this.pod(number)), ...deployed];
  }

  /** Deletes the pod, as `kubectl delete pod` does, and starts the next one. */
  async restart(number: number): Promise<void> {
    await this.stop(number);
    this.start(number);
  }

  async stop(number: number): Promise<void> {
    await this.pod(number).stop();
    this.pods[number] = undefined;
  }

  /** `kubectl delete pod --force`. The next pod is not started. */
  async forceStop(number: number): Promise<void> {
    await this.pod(number).forceStop();
    this.pods[number] = undefined;
  }

  /** All processes of the pod end at once. The next pod is not started. */
  async crash(number: number): Promise<void> {
    await this.pod(number).crash();
    this.pods[number] = undefined;
  }

  /** Kills the container `redis`, and waits for its end. It starts again by itself. */
  async killRedis(number: number): Promise<void> {
    const container = this.pod(number).container('redis');
    const { restarts } = container;
    container.signal('KILL');
    await until('the end of the container', 60, () => container.restarts > restarts);
  }

  async loseVolume(number: number): Promise<void> {
    this.unmount(this.dataDirectory(number));
    rmSync(this.dataDirectory(number), { recursive: true, force: true });
  }

  private unmount(folder: string): void {
    if (this.mounted.delete(folder)) execFileSync('umount', ['--lazy', folder]);
  }

  private makeVolume(folder: string): void {
    const { volumeMegabytes: size } = this.props;
    if (existsSync(folder)) return;
    mkdirSync(folder);
    if (size === undefined) return;
    const image = `${folder}.ext4`;
    execFileSync('truncate', ['--size', `${size}M`, image]);
    execFileSync('mkfs.ext4', ['-q', '-m', '0', image]);
    execFileSync('mount', ['-o', 'loop', image, folder]);
    rmSync(image); // its space is free when it is unmounted
    this.mounted.add(folder);
  }

  /** Writes to the volume wait until `thaw`. Needs `volumeMegabytes`. */
  freeze(number: number): void {
    execFileSync('fsfreeze', ['--freeze', this.dataDirectory(number)]);
  }

  thaw(number: number): void {
    execFileSync('fsfreeze', ['--unfreeze', this.dataDirectory(number)]);
  }

  /** The file system finds an error, and takes no more writes. Needs `volumeMegabytes`. */
  breakVolume(number: number): void {
    execFileSync('mount', ['-o', 'remount,abort', this.dataDirectory(number)]);
  }

  dataDirectory(number: number): string {
    return join(this.props.volumes ?? this.folder, `data-${number}`);
  }

  /** Changes the files of a Secret in some or all of the pods that run, as their kubelets do. */
  changeSecret(name: string, keys: Record<string, string>, pods = this.allPods): void {
    this.secrets[name] = keys;
    this.updateTlsVolume(pods);
  }

  /** Changes a ConfigMap of the user's in some or all of the pods that run. */
  changeConfigMap(name: string, keys: Record<string, string>, pods = this.allPods): void {
    this.configMaps[name] = keys;
    this.updateTlsVolume(pods);
  }

  /** Only these files are read again while a pod runs. */
  private updateTlsVolume(pods: readonly Pod[]): void {
    const { volumes } = this.member(0).statefulSet.spec.template.spec;
    const tls = volumes.find(({ name }) => name === 'tls');
    for (const pod of pods) if (tls && pod.volume('tls')) this.volume(tls, pod.volume('tls'));
  }

  /** Runs a script of the ConfigMap in the container `redis`, as an operator does. */
  script(number: number, name: string, ...words: string[]) {
    return this.pod(number)
      .container('redis')
      .exec(['sh', `/etc/redis/${name}`, ...words]);
  }

  /** Runs a script as a step of a test. A refusal fails there, and not in a later wait. */
  async scriptMustSucceed(number: number, name: string, ...words: string[]): Promise<void> {
    const { code, output } = await this.script(number, name, ...words);
    if (code !== 0) throw new Error(`${name} ended with ${code}: ${output}`);
  }

  /** The readiness probe of redis. */
  async probe(number: number): Promise<boolean> {
    const redis = this.pod(number).container('redis');
    return (await redis.exec(redis.manifest.readinessProbe?.exec?.command ?? [])).code === 0;
  }

  pod(number: number): Pod {
    const pod = this.pods[number];
    if (pod === undefined) throw new Error(`member ${number} does not run`);
    return pod;
  }

  /** Asks the redis of a member, as its clients do. */
  ask<T>(
    number: number,
    question: (client: Client) => Promise<T>,
    options: RedisOptions = {},
  ): Promise<T> {
    return this.askAt(this.network.address(number), 6379, question, options);
  }

  async askAt<T>(
    host: string,
    port: number,
    question: (client: Client) => Promise<T>,
    options: RedisOptions = {},
  ): Promise<T> {
    const client = new Client({
      host,
      port,
      ...this.client,
      connectTimeout: 1000,
      commandTimeout: 3000,
      retryStrategy: () => null,
      maxRetriesPerRequest: 0,
      ...options,
    });
    client.on('error', () => undefined);
    try {
      return await question(client);
    } finally {
      client.disconnect();
    }
  }

  /** The ID of a member's server, which is new at each start. */
  runId(number: number): Promise<string> {
    const read = async () =>
      field(await this.ask(number, (redis) => redis.info('server')), 'run_id');
    return until('the run ID', 60, read);
  }

  /** The members whose redis says that it is master. */
  async masters(): Promise<number[]> {
    const roles = await Promise.all(
      this.pods.map(
        (pod, number) => pod && this.ask(number, (redis) => redis.role()).catch(() => undefined),
      ),
    );
    return roles.flatMap((role, number) => (role?.[0] === 'master' ? [number] : []));
  }

  protected async startLoad(options: LoadOptions | ShardsLoadOptions): Promise<Load> {
    const load = await Load.start(options);
    this.loads.push(load);
    return load;
  }

  /** The whole log of each container with this name that has ever run. */
  protected logsOf(container: string): string[] {
    return this.history
      .flatMap((pod) => pod.containers)
      .filter(({ name }) => name === container)
      .map(({ log }) => log);
  }

  /** The last lines of all containers. */
  logs(lines = 40): string {
    return this.allPods
      .flatMap((pod) =>
        pod.containers.map(
          ({ name, log }) => `--- ${pod.name} ${name}\n${log.split('\n').slice(-lines).join('\n')}`,
        ),
      )
      .join('\n');
  }

  async close(): Promise<void> {
    await Promise.all(this.loads.map((load) => load.stop().catch(() => undefined)));
    await Promise.all(this.allPods.map((pod) => pod.crash()));
    this.network.close();
    for (const folder of this.mounted) this.unmount(folder);
    rmSync(this.folder, { recursive: true, force: true });
  }

  manifest<K extends Kind>(kind: K, name: string) {
    return find(this.manifests, kind, name);
  }

  /** The values of Secrets, as variables with names that no program reads. */
  get secretValues(): Record<string, string> {
    return Object.fromEntries(
      Object.entries(this.secrets).flatMap(([name, keys]) =>
        Object.entries(keys).map(([key, value]) => [`SECRET ${name} ${key}`, value]),
      ),
    );
  }

  /** The variables that Kubernetes sets for the Services, and the values of Secrets. */
  private services(): Record<string, string> {
    const variable = (name: string) => `${name}_SERVICE_HOST`.toUpperCase().replaceAll('-', '_');
    const members = this.groups
      .flat()
      .map(({ name, number }) => [variable(name), this.network.address(number)]);
    const others = [
      [variable(this.name), this.network.address(0)],
      [variable(`${this.name}-restore`), this.network.address(JOB)],
      [variable(`${this.name}-metrics`), this.network.address(TEST_HOST)],
    ]; // the test itself has metrics
    if (members.length === 1)
      others.push([variable(`${this.name}-master`), this.network.address(0)]);
    const configMapValues = Object.entries(this.configMaps).flatMap(([name, keys]) =>
      Object.entries(keys).map(([key, value]) => [`CONFIGMAP ${name} ${key}`, value]),
    );
    return {
      ...Object.fromEntries([...members, ...others, ...configMapValues]),
      ...this.secretValues,
    };
  }

  private volume(volume: VolumeManifest, folder: string): string {
    const files = (
      { name, items, optional }: Source,
      objects = this.secrets,
    ): Record<string, string> => {
      const data = objects[name] ?? {};
      if (items === undefined) return data;
      return Object.fromEntries(
        items.flatMap(({ key, path }) => {
          if (data[key] === undefined && !optional) throw new Error(`${name} has no key ${key}`);
          return data[key] === undefined ? [] : [[path, data[key]]];
        }),
      );
    };
    if (volume.configMap)
      return writeFiles(
        folder,
        this.manifest('ConfigMap', volume.configMap.name).data,
        volume.configMap.defaultMode,
      );
    if (volume.secret)
      return writeFiles(folder, files({ ...volume.secret, name: volume.secret.secretName }));
    for (const { secret, configMap } of volume.projected?.sources ?? []) {
      if (secret) writeFiles(folder, files(secret));
      if (configMap) {
        const { name } = configMap;
        const data = this.configMaps[name] ?? this.manifest('ConfigMap', name).data;
        writeFiles(folder, files(configMap, { [name]: data }), volume.projected?.defaultMode);
      }
    }
    return writeFiles(folder, {});
  }
}

type Item = { key: string; path: string };
type Source = { name: string; items?: Item[]; optional?: boolean };

interface VolumeManifest {
  name: string;
  configMap?: { name: string; defaultMode?: number };
  secret?: { secretName: string; items: Item[] };
  projected?: { defaultMode?: number; sources: { secret?: Source; configMap?: Source }[] };
}

export interface PodSpec {
  containers: ContainerManifest[];
  volumes: VolumeManifest[];
  terminationGracePeriodSeconds?: number;
}
