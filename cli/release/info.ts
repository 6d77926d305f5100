/** A server's reply to INFO. It has no fields if the server sent an error or nothing. */
export class Info {
  private readonly fields: ReadonlyMap<string, string>;

  public constructor(reply = '') {
    const lines = [...reply.matchAll(/^(\w+):(.*?)\r?$/gm)];
    this.fields = new Map(lines.map(([, name, value]) => [name, value]));
  }

  public get(name: string): string | undefined {
    return this.fields.get(name);
  }

  /** 0 for a missing field. */
  public number(name: string): number {
    return Number(this.get(name) ?? 0);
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
    const family = ['valkey', 'redis'].find((each) => this.fields.has(`${each}_version`));
    return family && `${family} ${this.get(`${family}_version`)}`;
  }

  /** In all databases. */
  public get keys(): number {
    return [...this.fields]
      .filter(([name]) => /^db\d+$/.test(name))
      .reduce((sum, [, value]) => sum + Number(/keys=(\d+)/.exec(value)?.[1]), 0);
  }

  /** The bytes that count toward `maxmemory`. */
  public get usedMemory(): number {
    return this.number('used_memory') - this.number('mem_not_counted_for_evict');
  }

  /** Its replicas, each with its unacknowledged bytes. */
  public get replicas(): { host: string; lag: number }[] {
    return [...this.fields.values()].flatMap((value) => {
      const [, host, offset] = /^ip=([^,]+),.*\boffset=(\d+)/.exec(value) ?? [];
      return host ? [{ host, lag: this.number('master_repl_offset') - Number(offset) }] : [];
    });
  }
}
