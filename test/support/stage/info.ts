// Prepared replies to INFO. The integration tests compare their fields and sections with those of
// a real server.

/** The fields that a prepared reply may have, by the section in which a real server sends them. */
const SECTIONS = {
  Server: ['run_id'],
  Memory: ['used_memory', 'maxmemory', 'mem_not_counted_for_evict', 'lazyfree_pending_objects'],
  Persistence: [
    'loading',
    'rdb_bgsave_in_progress',
    'aof_enabled',
    'aof_rewrite_in_progress',
    'aof_rewrite_scheduled',
    'aof_last_bgrewrite_status',
    'aof_buffer_length',
  ],
  Stats: ['unexpected_error_replies'],
  Replication: [
    'role',
    'master_host',
    'master_link_status',
    'slave_repl_offset',
    'master_link_down_since_seconds',
    'slave_priority',
    'replica_announced',
    'connected_slaves',
    'min_slaves_good_slaves',
    'slave0',
    'master_failover_state',
    'master_replid',
    'master_replid2',
    'master_repl_offset',
    'second_repl_offset',
  ],
  Keyspace: ['db0'],
} as const;

type Field = (typeof SECTIONS)[keyof typeof SECTIONS][number];

/** A field that is `undefined` is left out. */
export type Fields = { readonly [name in Field]?: string | number };

/** What a server would say about itself. A script gets only the sections that it asks for. */
export class Info {
  constructor(private readonly fields: Fields) {}

  /** The lines of each section, by the name that selects it. */
  get sections(): Record<string, string[]> {
    const sections: Record<string, string[]> = {};
    for (const [title, names] of Object.entries(SECTIONS)) {
      const present = names.filter((name) => this.fields[name] !== undefined);
      const lines = present.map((name) => `${name}:${this.fields[name]}`);
      sections[title.toLowerCase()] = [`# ${title}`, ...lines];
    }
    return sections;
  }
}

const SERVER: Fields = {
  run_id: 'abc',
  loading: 0,
  used_memory: 1000,
  mem_not_counted_for_evict: 0,
  maxmemory: 100_000,
  lazyfree_pending_objects: 0,
  aof_enabled: 1,
  aof_rewrite_in_progress: 0,
  aof_rewrite_scheduled: 0,
  aof_last_bgrewrite_status: 'ok',
  aof_buffer_length: 0,
  rdb_bgsave_in_progress: 0,
  unexpected_error_replies: 0,
  connected_slaves: 1,
  master_failover_state: 'no-failover',
  master_replid: 'ours',
  master_replid2: 'none',
  master_repl_offset: 100,
  second_repl_offset: -1,
  db0: 'keys=5,expires=0',
};

export function master(changes: Fields = {}): Info {
  const slave0 = 'ip=peer,port=6379,state=online';
  return new Info({ ...SERVER, role: 'master', slave0, ...changes });
}

export function replica(changes: Fields = {}): Info {
  return new Info({
    ...SERVER,
    role: 'slave',
    master_host: 'self',
    master_link_status: 'up',
    slave_repl_offset: 100,
    slave_priority: 99,
    replica_announced: 1,
    ...changes,
  });
}

/** A replica that has lost its master. */
export function unlinked(changes: Fields = {}): Info {
  return replica({ master_link_status: 'down', master_link_down_since_seconds: 0, ...changes });
}

export const HELD_BACK: Fields = { slave_priority: 0, replica_announced: 0 };
export const EMPTY: Fields = { db0: undefined };
