import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { App, Chart } from 'cdk8s';
import { Redis as Client, type RedisOptions } from 'ioredis';
import { Auth, Redis, type RedisProps } from '../../lib';
import { type ConnectionOptions, Load, type LoadOptions, type TlsOptions } from '../support/load';
import type { InstalledEngine } from './engines';
import { type ContainerManifest, Pod, writeFiles } from './kubelet';
import { Network } from './network';
import { until } from './poll';

/** Every character that a shell, a conf file or a protocol could read wrong. */
export const PASSWORD = `p"a'ss \\w$HOME \`x\` #;%s*{}&|<>~!\\n`;

/** The number of the proxy's address. */
export const PROXY = 100;

/** The number of the address of all Jobs. */
export const JOB = 10;

export interface LocalReleaseProps {
  readonly engine: InstalledEngine;
  readonly redis?: RedisProps;
  /** The name of the release. Sentinel's name of the master stays `redis`. @default 'redis' */
  readonly name?: string;
  /** @default 'shop' */
  readonly namespace?: string;
  /** The program of the exporter's image. @default - the exporters do not run */
  readonly exporter?: string;
  /**
   * The Secrets of the namespace: their keys, by their names.
   *
   * @default - the Secret `redis` with the password
   */
  readonly secrets?: Record<string, Record<string, string>>;
  /** How clients of the test log in and encrypt. @default - with the password */
  readonly client?: { username?: string; password?: string; tls?: TlsOptions };
  /** A folder that comes first in PATH, as with busybox. */
  readonly programs?: string;
  /** The size of each volume. @default - that of this machine's disk */
  readonly volumeMegabytes?: number;
  /** The folder of another release, whose volumes this one takes over. */
  readonly volumes?: string;
  /** Props that depend on the addresses of this machine. They are read at each `apply`. */
  readonly jobs?: (network: Network) => RedisProps;
}

/** A release on this machine: the manifests of the library, unchanged, with real servers. */
export class LocalRelease {
  readonly network = new Network();
  readonly folder = mkdtempSync(join(tmpdir(), 'redis-release-'));
  readonly name: string;
  readonly secrets: Record<string, Record<string, string>>;
  readonly client: { username?: string; password?: string; tls?: TlsOptions };
  readonly pods: (Pod | undefined)[] = [];
  manifests: Manifest[];
  private engine: InstalledEngine;
  private proxy?: Pod;
  private readonly loads: Load[] = [];
  private number = 0;
  private readonly mounted = new Set<string>();

  constructor(private readonly props: LocalReleaseProps) {
    this.name = props.name ?? 'redis';
    const hasPassword = JSON.stringify(props.redis?.auth) !== JSON.stringify(Auth.none());
    this.secrets = props.secrets ?? { redis: { 'redis-password': `${PASSWORD}\n` } };
    this.client = props.client ?? (hasPassword ? { password: PASSWORD } : {});
    this.engine = props.engine;
    this.manifests = this.render(props.redis);
  }

  get members(): number {
    return this.statefulSet.spec.replicas;
  }

  get masterName(): string {
    return /sentinel monitor (\S+)/.exec(JSON.stringify(this.manifests))?.[1] ?? 'redis';
  }

  /** Other settings, for the pods that start from now on. */
  apply(redis: RedisProps, engine = this.engine): void {
    this.engine = engine;
    this.manifests = this.render(redis);
  }

  private render(redis: RedisProps = {}): Manifest[] {
    const chart = new Chart(new App(), 'test', { namespace: this.props.namespace ?? 'shop' });
    const jobs = this.props.jobs?.(this.network);
    new Redis(chart, this.name, {
      engine: this.engine.engine,
      masterName: 'redis',
      ...jobs,
      ...redis,
    });
    return JSON.parse(JSON.stringify(chart.toJson()));
  }

  /** Starts the pods that do not run, all or some of them. */
  start(...ordinals: number[]): void {
    const all = Array.from({ length: this.members }, (_, ordinal) => ordinal);
    for (const ordinal of ordinals.length > 0 ? ordinals : all) {
      if (this.pods[ordinal]) continue;
      const { spec } = this.statefulSet.spec.template;
      const name = `${this.name}-${ordinal}`;
      this.pods[ordinal] = this.run(name, ordinal, spec, { data: this.dataDirectory(ordinal) });
    }
  }

  /**
   * Runs a pod with the containers that have a command here: the images of the others are not on
   * this machine.
   */
  run(name: string, address: number, spec: PodSpec, claims: Record<string, string> = {}): Pod {
    const folder = join(this.folder, `${name}.${this.number++}`);
    mkdirSync(folder);
    const volumes = Object.fromEntries(
      spec.volumes.map((volume) => [volume.name, this.volume(volume, join(folder, volume.name))]),
    );
    for (const claim of Object.values(claims)) this.makeVolume(claim);
    return new Pod(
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
        environment: this.services(),
        path: [this.props.programs, this.engine.programs, '/usr/sbin:/usr/bin:/sbin:/bin']
          .filter(Boolean)
          .join(':'),
        graceSeconds: spec.terminationGracePeriodSeconds ?? 30,
      },
    );
  }

  /** Starts one proxy. Its program is HAProxy, from `props.programs`. */
  runProxy(): Pod {
    this.proxy = this.run(
      `${this.name}-proxy`,
      PROXY,
      this.manifest('Deployment', `${this.name}-proxy`).spec.template.spec,
    );
    return this.proxy;
  }

  get proxyAddress(): string {
    return this.network.address(PROXY);
  }

  /** Deletes the pod, as `kubectl delete pod` does, and starts the next one. */
  async restart(ordinal: number): Promise<void> {
    await this.stop(ordinal);
    this.start(ordinal);
  }

  async stop(ordinal: number): Promise<void> {
    await this.pod(ordinal).stop();
    this.pods[ordinal] = undefined;
  }

  /** `kubectl delete pod --force`. The next pod is not started. */
  async forceStop(ordinal: number): Promise<void> {
    await this.pod(ordinal).forceStop();
    this.pods[ordinal] = undefined;
  }

  /** All processes of the pod end at once. The next pod is not started. */
  async crash(ordinal: number): Promise<void> {
    await this.pod(ordinal).crash();
    this.pods[ordinal] = undefined;
  }

  async loseVolume(ordinal: number): Promise<void> {
    this.unmount(this.dataDirectory(ordinal));
    rmSync(this.dataDirectory(ordinal), { recursive: true, force: true });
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
  freeze(ordinal: number): void {
    execFileSync('fsfreeze', ['--freeze', this.dataDirectory(ordinal)]);
  }

  thaw(ordinal: number): void {
    execFileSync('fsfreeze', ['--unfreeze', this.dataDirectory(ordinal)]);
  }

  /** The file system finds an error, and takes no more writes. Needs `volumeMegabytes`. */
  breakVolume(ordinal: number): void {
    execFileSync('mount', ['-o', 'remount,abort', this.dataDirectory(ordinal)]);
  }

  private dataDirectory(ordinal: number): string {
    return join(this.props.volumes ?? this.folder, `data-${ordinal}`);
  }

  /** Changes the files of a Secret in the pods that run, as the kubelet does. */
  changeSecret(name: string, keys: Record<string, string>): void {
    this.secrets[name] = keys;
    const { volumes } = this.statefulSet.spec.template.spec;
    for (const pod of this.pods)
      for (const volume of volumes as VolumeManifest[])
        if (volume.secret?.secretName === name) this.volume(volume, pod?.volume(volume.name) ?? '');
  }

  /** Runs a script of the ConfigMap in the container `redis`, as an operator does. */
  script(ordinal: number, name: string, ...words: string[]) {
    return this.pod(ordinal)
      .container('redis')
      .exec(['sh', `/etc/redis/${name}`, ...words]);
  }

  /** Writes values of 1 kB in one pipeline, and returns how many were acknowledged. */
  burst(ordinal: number, count: number): Promise<number> {
    const write = async (redis: Client) => {
      const pipeline = redis.pipeline();
      for (let key = 0; key < count; key++) pipeline.set(`burst:${key}`, 'x'.repeat(1000));
      return ((await pipeline.exec()) ?? []).filter(([, reply]) => reply === 'OK').length;
    };
    return this.ask(ordinal, write, { commandTimeout: 10_000 });
  }

  /** The readiness probe of redis. */
  async probe(ordinal: number): Promise<boolean> {
    const redis = this.pod(ordinal).container('redis');
    return (await redis.exec(redis.manifest.readinessProbe?.exec?.command ?? [])).code === 0;
  }

  pod(ordinal: number): Pod {
    const pod = this.pods[ordinal];
    if (pod === undefined) throw new Error(`redis-${ordinal} does not run`);
    return pod;
  }

  /** Asks the redis of a member, as its clients do. */
  ask<T>(
    ordinal: number,
    question: (client: Client) => Promise<T>,
    options: RedisOptions = {},
  ): Promise<T> {
    return this.askAt(this.network.address(ordinal), 6379, question, options);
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

  /** The ordinal of the master that a sentinel names. */
  async named(ordinal: number): Promise<number> {
    return this.findOrdinal(
      (
        (await this.askSentinel(ordinal, 'GET-MASTER-ADDR-BY-NAME', this.masterName)) as string[]
      )[0],
    );
  }

  askSentinel(ordinal: number, ...question: string[]): Promise<unknown> {
    return this.askAt(this.network.address(ordinal), 26379, (sentinel) =>
      sentinel.call('SENTINEL', ...question),
    );
  }

  /** The members whose redis says that it is master. */
  async masters(): Promise<number[]> {
    const roles = await Promise.all(
      this.pods.map(
        (pod, ordinal) => pod && this.ask(ordinal, (redis) => redis.role()).catch(() => undefined),
      ),
    );
    return roles.flatMap((role, ordinal) => (role?.[0] === 'master' ? [ordinal] : []));
  }

  /**
   * Waits until all running members are one healthy release that could lose its master now, and
   * returns the master.
   */
  async settled(seconds = 60): Promise<number> {
    const up = this.pods.flatMap((pod, ordinal) => (pod ? [ordinal] : []));
    const seen: string[] = [];
    const inspect = async () => {
      seen.length = 0;
      const named = await Promise.all(up.map((ordinal) => this.named(ordinal)));
      seen.push(`the sentinels name ${named}`);
      const [master] = named;
      if (named.some((other) => other !== master)) return undefined;
      const infos = await Promise.all(
        up.map((ordinal) => this.ask(ordinal, (redis) => redis.info())),
      );
      for (const [index, info] of infos.entries()) {
        const follows =
          info.includes(`master_host:${this.network.address(master)}\r`) &&
          info.includes('master_link_status:up');
        // A server that the release has replaced is one more.
        const replicas = Number(/connected_slaves:(\d+)/.exec(info)?.[1]);
        // After a short cut, TCP sends the replicas' reports again only seconds later. Until they
        // come, the master may still begin to refuse writes.
        const reporting = !/,lag=([2-9]|\d\d)/.test(info);
        const fine =
          up[index] === master
            ? info.includes('role:master') && replicas >= up.length - 1 && reporting
            : follows;
        if (!fine || !info.includes('slave_priority:100') === (up[index] !== master))
          seen.push(`redis-${up[index]}: ${/role:[\s\S]*?slave_priority.*/.exec(info)?.[0]}`);
      }
      if (seen.length > 1) return undefined;
      // All sentinels, because any of them may lead the next failover.
      const replicas = await Promise.all(
        up.map((ordinal) => this.askSentinel(ordinal, 'REPLICAS', this.masterName)),
      );
      const ready = replicas.map(
        (list) =>
          (list as string[][]).filter(
            (fields) =>
              fieldValue(fields, 'flags') === 'slave' &&
              fieldValue(fields, 'slave-priority') === '100',
          ).length,
      );
      seen.push(`the sentinels could promote ${ready}`);
      // Valkey: valkey.sh is about to reset such a Sentinel, which then relearns the others.
      const peers = await Promise.all(
        up.map((ordinal) => this.askSentinel(ordinal, 'SENTINELS', this.masterName)),
      );
      const isComplete = (list: unknown) => (list as unknown[]).length >= up.length - 1;
      const hasStaleVotes = up.length === this.members && String(peers).includes('master_down');
      seen.push(
        `their peers are ${peers.map((list) =>
          (list as string[][]).map((each) => fieldValue(each, 'flags')).join(' '),
        )}`,
      );
      if (hasStaleVotes || !peers.every(isComplete)) return undefined;
      return ready.every((count) => count === up.length - 1) ? { master } : undefined;
    };
    const what = 'one master, and replicas in sync that Sentinel can promote';
    const describe = () => `${seen.join('\n')}\n${this.logs()}`;
    return (await until(what, seconds, inspect, describe, 250)).master;
  }

  get connection(): ConnectionOptions {
    const { username, password, tls } = this.client;
    return {
      sentinels: Array.from({ length: this.members }, (_, ordinal) => ({
        host: this.network.address(ordinal),
        port: 26379,
      })),
      masterName: this.masterName,
      ...{ username, password, tls, sentinelUsername: username, sentinelPassword: password },
    };
  }

  async load(options: Partial<LoadOptions> = {}): Promise<Load> {
    const load = await Load.start({ ...this.connection, ...options });
    this.loads.push(load);
    return load;
  }

  /** The last lines of all containers. */
  logs(lines = 40): string {
    return this.pods
      .flatMap((pod) =>
        pod
          ? ['redis', 'sentinel'].map(
              (name) =>
                `--- ${pod.name} ${name}\n` +
                `${pod.container(name).log.split('\n').slice(-lines).join('\n')}`,
            )
          : [],
      )
      .join('\n');
  }

  async close(): Promise<void> {
    await Promise.all(this.loads.map((load) => load.stop().catch(() => undefined)));
    await Promise.all([...this.pods, this.proxy].map((pod) => pod?.crash()));
    this.network.close();
    for (const folder of this.mounted) this.unmount(folder);
    rmSync(this.folder, { recursive: true, force: true });
  }

  manifest(kind: string, name: string): Manifest {
    const found = this.manifests.find(
      (manifest) => manifest.kind === kind && manifest.metadata.name === name,
    );
    if (found === undefined) throw new Error(`the release has no ${kind} ${name}`);
    return found;
  }

  private get statefulSet(): Manifest {
    return this.manifest('StatefulSet', this.name);
  }

  private findOrdinal(address: string): number {
    return Array.from({ length: this.members }, (_, ordinal) =>
      this.network.address(ordinal),
    ).indexOf(address);
  }

  /**
   * The variables that Kubernetes sets for the Services of the members, and values of Secrets under
   * names that no program reads.
   */
  private services(): Record<string, string> {
    const variable = (suffix: string) =>
      `${this.name}${suffix}_SERVICE_HOST`.toUpperCase().replaceAll('-', '_');
    const secrets = Object.entries(this.secrets).flatMap(([name, keys]) =>
      Object.entries(keys).map(([key, value]) => [`SECRET ${name} ${key}`, value]),
    );
    const members = Array.from({ length: this.members }, (_, ordinal) => [
      variable(`-${ordinal}`),
      this.network.address(ordinal),
    ]);
    const others = [
      [variable(''), this.network.address(0)],
      [variable('-restore'), this.network.address(JOB)],
      [variable('-metrics'), this.network.address(253)],
    ]; // the test itself has metrics
    return Object.fromEntries([...members, ...others, ...secrets]);
  }

  private volume(volume: VolumeManifest, folder: string): string {
    const files = (name: string, items?: Item[], optional = false): Record<string, string> => {
      const secret = this.secrets[name] ?? {};
      if (items === undefined) return secret;
      return Object.fromEntries(
        items.flatMap(({ key, path }) => {
          if (secret[key] === undefined && !optional)
            throw new Error(`the Secret ${name} has no key ${key}`);
          return secret[key] === undefined ? [] : [[path, secret[key]]];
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
      return writeFiles(folder, files(volume.secret.secretName, volume.secret.items));
    for (const { secret } of volume.projected?.sources ?? [])
      writeFiles(folder, files(secret.name, secret.items, secret.optional));
    return writeFiles(folder, {});
  }
}

/** The value of a field in an answer of Sentinel: names and values take turns. */
function fieldValue(fields: string[], name: string): string {
  return fields[fields.indexOf(name) + 1];
}

type Item = { key: string; path: string };

interface VolumeManifest {
  name: string;
  configMap?: { name: string; defaultMode?: number };
  secret?: { secretName: string; items: Item[] };
  projected?: { sources: { secret: { name: string; items: Item[]; optional?: boolean } }[] };
}

export interface PodSpec {
  containers: ContainerManifest[];
  volumes: VolumeManifest[];
  terminationGracePeriodSeconds?: number;
}

// biome-ignore lint/suspicious/noExplicitAny: the manifest of any kind
type Manifest = any;
