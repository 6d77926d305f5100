/** A line such as `role:master`. */
const FIELD_LINE = /^(\w+):(.*?)\r?$/gm;

/** The value of a field such as `slave0`: `ip=10.0.0.7,port=6379,state=online,offset=42,lag=0`. */
const REPLICA = /^ip=([^,]+),port=(\d+),.*\boffset=(\d+)/;

/** A server's reply to INFO. It has no fields if the server sent an error or nothing. */
export class Info {
  private readonly fields: ReadonlyMap<string, string>;

  public constructor(reply = '') {
    const lines = [...reply.matchAll(FIELD_LINE)];
    this.fields = new Map(lines.map(([, name, value]) => [name, value]));
  }

  public get(name: string): string | undefined {
    return this.fields.get(name);
  }

  /** 0 for a missing field. */
  public number(name: string): number {
    return Number(this.get(name) ?? 0);
  }

  /** How many error replies had this code, from a line such as `errorstat_OOM:count=3`. */
  public countErrors(code: string): number {
    return Number(this.get(`errorstat_${code}`)?.replace('count=', '') ?? 0);
  }

  /** Undefined if the server did not respond. */
  public get role(): 'master' | 'replica' | undefined {
    if (!this.fields.has('role')) return undefined;
    return this.get('role') === 'master' ? 'master' : 'replica';
  }

  /** Whether it is a replica that is connected to its master. */
  public get isConnected(): boolean {
    return this.get('master_link_status') === 'up';
  }

  /** For example `redis 8.6.6`. Valkey also reports a Redis version. */
  public get engine(): string | undefined {
    if (this.fields.has('valkey_version')) return `valkey ${this.get('valkey_version')}`;
    if (this.fields.has('redis_version')) return `redis ${this.get('redis_version')}`;
    return undefined;
  }

  /** The number of keys in all databases. */
  public get keys(): number {
    let total = 0;
    // Each database that has keys has a line such as `db0:keys=7,expires=0,avg_ttl=0`.
    for (const [name, value] of this.fields) {
      if (/^db\d+$/.test(name)) total += Number(/keys=(\d+)/.exec(value)?.[1]);
    }
    return total;
  }

  /** The bytes that count toward `maxmemory`. */
  public get usedMemory(): number {
    return this.number('used_memory') - this.number('mem_not_counted_for_evict');
  }

  /**
   * The server's replicas. `lag` is the number of bytes that a replica has not acknowledged. It is
   * not the `lag` that INFO prints, which is in seconds.
   */
  public get replicas(): { host: string; port: number; lag: number }[] {
    const masterOffset = this.number('master_repl_offset');
    return [...this.fields.values()]
      .map((value) => REPLICA.exec(value))
      .filter((match) => match !== null)
      .map(([, host, port, offset]) => ({
        host,
        port: Number(port),
        lag: masterOffset - Number(offset),
      }));
  }
}
