import { type Cluster, Redis, type RedisOptions } from 'ioredis';

export interface Address {
  readonly host: string;
  readonly port: number;
}

/** How connections are encrypted. */
export interface TlsOptions {
  readonly ca: string;
  /** The client's own certificate. */
  readonly cert?: string;
  readonly key?: string;
  /**
   * The name that every server's certificate must have. Sentinels return addresses, which no
   * certificate has.
   */
  readonly servername?: string;
}

/** The user, and the encryption of the connection. */
export interface Credentials {
  readonly username?: string;
  readonly password?: string;
  readonly tls?: TlsOptions;
}

export interface ConnectionOptions {
  /** The addresses of the sentinels. */
  readonly sentinels: readonly Address[];
  /** The address of a release's one server. It is used instead of the sentinels. */
  readonly server?: Address;
  readonly masterName: string;
  /** User and password of redis; without a password none is sent. */
  readonly username?: string;
  readonly password?: string;
  /** User and password of the sentinels, independent of those of redis. */
  readonly sentinelUsername?: string;
  readonly sentinelPassword?: string;
  /** Without this, connections are not encrypted. */
  readonly tls?: TlsOptions;
  /**
   * Whether writers wait for as long as it takes, so that each error comes from a server. A test
   * that expects no error needs this: on a busy machine, its own process can outlast a timeout.
   */
  readonly isPatient?: boolean;
}

/**
 * One connection that writes. A resolved promise is an acknowledged write; a rejected promise is
 * not, for any reason.
 */
export interface Writer {
  write(key: string, value: string): Promise<void>;
  close(): void;
}

const retryAfter = (attempt: number) => Math.min(attempt * 20, 100);

/**
 * How long a client waits, and what it does when a connection ends: it never sends a write twice.
 */
export const TIMEOUTS: RedisOptions = {
  connectTimeout: 500,
  socketTimeout: 2000,
  commandTimeout: 3000,
  retryStrategy: retryAfter,
  // While a server loads its data, ioredis waits as long as that server guesses, up to ten seconds.
  // Its first guess can be far too high.
  maxLoadingRetryTime: 100,
  // A demoted master answers READONLY: look for the new one. 1 = reconnect, and do not send the
  // command again.
  reconnectOnError: (error) => (error.message.startsWith('READONLY') ? 1 : false),
  // A command whose connection ended fails at once and is never sent a second time.
  autoResendUnfulfilledCommands: false,
  maxRetriesPerRequest: 0,
};

function chooseTimeouts({ isPatient }: ConnectionOptions): RedisOptions {
  if (!isPatient) return TIMEOUTS;
  return {
    ...TIMEOUTS,
    connectTimeout: 0,
    socketTimeout: undefined,
    commandTimeout: undefined,
    sentinelCommandTimeout: undefined,
  };
}

/**
 * A client that does not speak Sentinel: it connects to one address, and again when its connection
 * ends.
 */
export function openPlainClient(
  address: Address,
  options: ConnectionOptions,
  overrides: RedisOptions = {},
): Redis {
  const { username, password, tls } = options;
  return new Redis({
    ...address,
    username,
    password,
    tls,
    ...chooseTimeouts(options),
    ...overrides,
  });
}

export function openPlainWriter(address: Address, options: ConnectionOptions): Writer {
  return createWriter(openPlainClient(address, options));
}

/** A client that opens a new connection for each write, as PHP applications do. */
export function openReconnectingWriter(address: Address, options: ConnectionOptions): Writer {
  return {
    async write(key, value) {
      const writer = openPlainWriter(address, options);
      await writer.write(key, value).finally(writer.close);
    },
    close: () => undefined,
  };
}

/** A Sentinel client that finds the master by itself and follows it. */
export function openWriter(options: ConnectionOptions): Writer {
  return createWriter(followMaster(options));
}

export function followMaster(options: ConnectionOptions, overrides: RedisOptions = {}): Redis {
  return new Redis({
    sentinels: [...options.sentinels],
    name: options.masterName,
    username: options.username,
    password: options.password,
    sentinelUsername: options.sentinelUsername,
    sentinelPassword: options.sentinelPassword,
    ...(options.tls && {
      tls: options.tls,
      sentinelTLS: options.tls,
      enableTLSForSentinelMode: true,
    }),
    failoverDetector: false,
    sentinelCommandTimeout: 1000,
    sentinelRetryStrategy: retryAfter,
    ...chooseTimeouts(options),
    ...overrides,
  });
}

/**
 * A writer whose writes count only once the replicas have confirmed them. Sentinel may promote any
 * replica, so all must that the master had at first. A shard of the tests has one.
 */
export function createWitness(redis: Redis | Cluster): Writer {
  redis.on('error', () => undefined); // the promise of each command has its error
  let replicas = redis.isCluster ? 1 : 0;
  return {
    write: async (key, value) => {
      replicas ||= (await redis.info('replication')).match(/state=online/g)?.length ?? 1;
      // One pipeline, because WAIT covers only the writes of its own connection.
      const [set, wait] =
        (await redis.pipeline().set(key, value).wait(replicas, 1000).exec()) ?? [];
      if (set[1] !== 'OK' || !(Number(wait[1]) >= replicas))
        throw set[0] ?? wait[0] ?? new Error('not confirmed');
    },
    close: () => redis.disconnect(),
  };
}

export function createWriter(redis: Redis): Writer {
  redis.on('error', () => undefined); // the promise of each command has its error
  return {
    write: async (key, value) => {
      const answer = await redis.set(key, value);
      if (answer !== 'OK') throw new Error(`unexpected answer ${answer}`);
    },
    close: () => redis.disconnect(),
  };
}

/**
 * A connection to one redis server or sentinel of any role, for queries, not for writes. Always
 * `disconnect()` it.
 */
export function openMember(address: Address, credentials: Credentials): Redis {
  const redis = new Redis({
    host: address.host,
    port: address.port,
    username: credentials.username,
    password: credentials.password,
    tls: credentials.tls,
    connectTimeout: 1000,
    commandTimeout: 10_000,
    retryStrategy: null,
    maxRetriesPerRequest: 0,
    enableReadyCheck: false,
  });
  redis.on('error', () => undefined);
  return redis;
}
