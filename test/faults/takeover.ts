// The time until another member takes a write. Clients can need longer: when a node fails, they wait
// for their own time-out.

import { setTimeout as sleep } from 'node:timers/promises';
import type { Redis } from 'ioredis';
import type { Address, ConnectionOptions } from '../support/load';
import { openPlainClient } from '../support/load/connection';
import { now } from '../support/load/ledger';
import { until } from '../support/servers/poll';

const PERIOD_MILLISECONDS = 10;

/** Tries a write on each member every 10 ms, on connections that it keeps. Always `stop()` it. */
export class TakeoverProbe {
  /** From the old master's last acknowledgment to another member's first. Undefined until then. */
  milliseconds?: number;
  private lastOfOldMaster?: number;
  private isRunning = true;
  private readonly clients: Redis[] = [];

  constructor(private readonly connection: ConnectionOptions) {}

  /** Returns once every member is connected, and the master has acknowledged a write. */
  async start(master: Address, others: readonly Address[]): Promise<void> {
    void this.keepWriting(master, () => {
      this.lastOfOldMaster = now();
    });
    for (const other of others)
      void this.keepWriting(other, () => {
        if (this.lastOfOldMaster === undefined) return;
        this.milliseconds ??= now() - this.lastOfOldMaster;
        this.stop();
      });
    const isConnected = () => this.clients.every(({ status }) => status === 'ready');
    await until('the probe', 30, () => isConnected() && this.lastOfOldMaster !== undefined);
  }

  stop(): void {
    this.isRunning = false;
    for (const client of this.clients.splice(0)) client.disconnect();
  }

  private async keepWriting(address: Address, onAcknowledged: () => void): Promise<void> {
    // A paused write is waited for. A promotion closes the connection, so it reconnects quickly.
    const client = openPlainClient(
      address,
      { ...this.connection, isPatient: true },
      {
        connectTimeout: 2000,
        retryStrategy: (attempt) => Math.min(attempt * 5, 100),
        reconnectOnError: null,
        enableReadyCheck: false,
      },
    ).on('error', () => undefined);
    this.clients.push(client);
    while (this.isRunning) {
      await client.set('takeover-probe', 1).then(onAcknowledged, () => undefined);
      await sleep(PERIOD_MILLISECONDS);
    }
  }
}
