import { spawnSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import type { Redis } from 'ioredis';
import type { AclUserProps } from '../../../lib';
import { root } from '../releases';
import { runWith } from '../run';

/**
 * A program in examples/clients, which writes the numbers 1, 2, 3 ... and says `wrote 3` when redis
 * has answered.
 */
export interface ClientProgram {
  readonly name: string;
  /** What the user of the release may do. */
  readonly user: Partial<AclUserProps>;
  /** The address that it takes: of the sentinels, or of the proxy. @default - of the sentinels */
  readonly proxy?: boolean;
  /** Whether it reads the variables of Spring Boot. */
  readonly spring?: boolean;
  readonly write: readonly string[];
  /** The program that does the jobs, and says `did 3`. */
  readonly work?: readonly string[];
  /** Reads the numbers of the jobs that wait for a worker. */
  readonly readWaitingJobs?: (redis: Redis) => Promise<Set<number>>;
  /** The key of a number, if the program writes no jobs. */
  readonly key?: (number: number) => string;
}

export const python = join('venv', 'bin', 'python');
export const java = ['java', '-classpath', 'java/target/classes:java/target/libraries/*'];

/** A job is in the list, and then in the hash from when a worker fetches it until it is done. */
async function readCeleryJobs(redis: Redis): Promise<Set<number>> {
  const messages = [
    ...(await redis.lrange('celery:celery', 0, -1)),
    ...(await redis.hvals('celery:unacked')),
  ];
  return new Set(messages.map((message) => Number(/"argsrepr": "\((\d+),/.exec(message)?.[1])));
}

export const PROGRAMS: readonly ClientProgram[] = [
  {
    name: 'ioredis',
    user: { keys: ['ioredis:*'] },
    write: ['node', 'ioredis.mjs'],
    key: (n) => `ioredis:${n}`,
  },
  {
    name: 'node-redis',
    user: { keys: ['node-redis:*'] },
    write: ['node', 'node-redis.mjs'],
    key: (n) => `node-redis:${n}`,
  },
  { name: 'bullmq', user: { keys: ['bullmq:*'] }, write: ['node', 'bullmq.mjs'], work: [] },
  {
    name: 'redis-py',
    user: { keys: ['redis-py:*'] },
    write: [python, 'redis_py.py'],
    key: (n) => `redis-py:${n}`,
  },
  {
    name: 'celery',
    user: {
      keys: ['celery:*'],
      channels: [
        'celery:/0.celery.pidbox',
        'celery:/0.celeryev/worker.*',
        'celery:celery-task-meta-*',
      ],
    },
    write: [python, 'celery_app.py'],
    // After a failover, a worker of Celery sometimes connects again and takes no jobs. They wait in
    // redis.
    readWaitingJobs: readCeleryJobs,
    work: [python, '-m', 'celery', '--app', 'celery_app', 'worker', '--concurrency', '1'],
  },
  {
    name: 'django',
    proxy: true,
    user: { keys: ['django:*'] },
    write: [python, 'django_cache.py'],
    key: (n) => `django:1:${n}`,
  },
  {
    name: 'go-redis',
    user: { keys: ['go-redis:*'] },
    write: ['go-redis/bin/example'],
    key: (n) => `go-redis:${n}`,
  },
  {
    name: 'jedis',
    user: { keys: ['jedis:*'] },
    write: [...java, 'JedisExample'],
    key: (n) => `jedis:${n}`,
  },
  {
    name: 'lettuce',
    user: { keys: ['lettuce:*'] },
    write: [...java, 'LettuceExample'],
    key: (n) => `lettuce:${n}`,
  },
  {
    name: 'spring',
    spring: true,
    user: {
      keys: ['spring:session:*'],
      channels: [
        'spring:session:event:0:created:*',
        '__keyevent@0__:del',
        '__keyevent@0__:expired',
      ],
    },
    write: [...java, 'example.SpringExample'],
  },
  {
    name: 'sidekiq',
    user: { keys: ['*'] },
    write: ['ruby', 'sidekiq.rb'],
    work: ['sidekiq', '--concurrency', '1', '--require', './sidekiq.rb'],
  },
  {
    name: 'rails',
    proxy: true,
    user: { keys: ['rails:*'] },
    write: ['ruby', 'rails_cache.rb'],
    key: (n) => `rails:${n}`,
  },
  {
    name: 'cable',
    proxy: true,
    user: { keys: [], channels: ['cable:*', '_action_cable_internal'] },
    // As Kubernetes restarts a container.
    write: ['sh', '-c', 'for start in $(seq 100); do ruby action_cable.rb; done'],
  },
  {
    name: 'laravel',
    proxy: true,
    user: { keys: ['laravel:*'] },
    write: ['php', 'laravel.php'],
    key: (n) => `laravel:${n}`,
  },
];

export function programNamed(name: string): ClientProgram {
  const program = PROGRAMS.find((each) => each.name === name);
  if (program === undefined) throw new Error(`examples/clients has no program ${name}`);
  return program;
}

const forShards = (name: string, ...write: string[]) => ({ ...programNamed(name), write });

/** The same programs with their libraries' clients for a cluster. */
export const CLUSTER_PROGRAMS = [
  forShards('ioredis', 'node', 'cluster/ioredis.mjs'),
  forShards('node-redis', 'node', 'cluster/node-redis.mjs'),
  forShards('redis-py', python, 'cluster/redis_py.py'),
  forShards('go-redis', 'go-redis/bin/cluster'),
];

/**
 * Installs the programs of examples/clients, as their users do. Those of Ruby and PHP come with
 * packages of Debian.
 */
export function install(folder: string): void {
  installPython(folder);
  runWith(folder, {}, 'npm', 'install', '--ignore-scripts', '--no-audit', '--no-fund');
  const go = join(folder, 'go-redis');
  runWith(go, { GOFLAGS: '-mod=mod' }, 'go', 'build', '-o', 'bin/', './...');
}

/** Copies all programs, and installs those in Python. */
export function installPython(folder: string): void {
  cpSync(join(root, 'examples', 'clients'), folder, { recursive: true });
  runWith(folder, {}, 'python3', '-m', 'venv', 'venv');
  runWith(folder, {}, python, '-m', 'pip', 'install', '--quiet', '-r', 'requirements.txt');
}

export function installJava(folder: string): void {
  const copy = ['dependency:copy-dependencies', '-DoutputDirectory=target/libraries'];
  runWith(join(folder, 'java'), {}, 'mvn', '--batch-mode', '--quiet', 'compile', ...copy);
}

/** The tools that are not on this machine. */
export function missingTools(...only: string[]): string[] {
  const tools = {
    npm: '--version',
    python3: '--version',
    go: 'version',
    mvn: '--version',
    sidekiq: '--version',
    php: '--version',
  };
  return Object.entries(tools)
    .filter(([tool]) => only.length === 0 || only.includes(tool))
    .flatMap(([tool, version]) =>
      spawnSync(tool, [version], { stdio: 'ignore' }).status === 0 ? [] : [tool],
    );
}
