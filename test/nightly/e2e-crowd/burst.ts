import { type ConnectionOptions, connect as connectTls } from 'node:tls';
import { type SentinelConnectionOptions, SentinelConnector } from 'ioredis';

/**
 * Makes clients of Sentinel begin their handshakes with the master at the same moment. A process
 * with many clients often does that by itself, but whether it does depends on the machine.
 */
export function createBurst(tls: ConnectionOptions) {
  const waiting: (() => void)[] = [];
  let size = 0;

  function awaitOthers(): Promise<void> {
    return new Promise((resolve) => {
      waiting.push(resolve);
      if (waiting.length < size) return;
      size = 0;
      for (const resume of waiting.splice(0)) resume();
    });
  }

  class Connector extends SentinelConnector {
    constructor(options: unknown) {
      super(options as SentinelConnectionOptions);
    }

    override async connect(...args: Parameters<SentinelConnector['connect']>) {
      const socket = await super.connect(...args);
      await awaitOthers();
      this.stream = connectTls({ ...tls, socket });
      return this.stream;
    }
  }

  return {
    /** The options of ioredis for TLS. */
    options: { Connector, sentinelTLS: tls },
    /** Holds the next handshakes until this many clients have connected. */
    gather(clients: number): void {
      size = clients;
    },
  };
}
