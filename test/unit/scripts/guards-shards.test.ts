import { Testing } from 'cdk8s';
import { BackupStore, Engine, RedisCluster } from '../../../lib';
import { SCRIPTS } from '../../../tables/cli-scripts';
import { createChart } from '../../support';
import {
  EMPTY,
  type Fields,
  filesOf,
  master,
  type Replies,
  replica,
  type Scene,
  sentScript,
  stage,
  TRACED_DISK,
  unlinked,
  WITH_DATA,
  when,
} from '../../support/stage';
import { TRACED_KILL } from '../../support/stage/sentinel';

// What the scripts of a RedisCluster refuse to do. support/stage/ explains the notation.

function filesFor(engine: Engine) {
  const chart = createChart();
  const backup = { schedule: '@daily', to: BackupStore.volume('backups') };
  new RedisCluster(chart, 'redis', { engine, backup });
  return filesOf(Testing.synth(chart));
}

const files = filesFor(Engine.valkey('9.1'));
const env = { POD_NAME: 'redis-shard0-0', MEMBERS: 'self peer', NODE_NAME: 'node' };
const HOLD_BACK = 'CONFIG SET cluster-replica-no-failover yes';
const RESTORING = { before: 'exec 5> /run/redis/restore.lock; flock 5' };
const moving = (host: string) => when(`${host} CLUSTER GETSLOTMIGRATIONS`, 'state\nsnapshotting');

// Lines of CLUSTER NODES. A node's ID is its address in capitals.
const owner = (host: string, slots = '0-16383', flags = '') =>
  `${host.toUpperCase()} ${host}:6379@16379 master${flags} - 0 0 1 connected ${slots}`.trim();
const follower = (host: string, of: string, flags = '') =>
  `${host.toUpperCase()} ${host}:6379@16379 slave${flags} ${of.toUpperCase()} 0 0 1 connected`;
const view = (host: string, ...nodes: string[]) =>
  nodes.join('\n').replace(` ${host}:6379@16379 `, '$&myself,');

/** All these nodes see the same cluster. */
function cluster(...nodes: string[]): Scene {
  const hosts = nodes.map((node) => node.split(' ')[0].toLowerCase());
  return {
    replies: Object.fromEntries(
      hosts.map((host) => [`${host} CLUSTER NODES`, view(host, ...nodes)]),
    ),
  };
}

const NO_MOVES = { '* CLUSTER GETSLOTMIGRATIONS': '' };
const leading = {
  ...NO_MOVES,
  ...cluster(owner('self'), follower('peer', 'self')).replies,
  'self INFO': master(),
  'peer INFO': replica(),
  '* CLUSTER INFO': 'cluster_state:ok',
};
const own = (changes: Fields = {}) => replica({ master_host: 'peer', ...changes });
const following = {
  ...NO_MOVES,
  ...cluster(owner('peer'), follower('self', 'peer')).replies,
  'self INFO': own(),
  'peer INFO': master(),
};
const HELD_BACK_PEER = cluster(owner('self'), follower('peer', 'self', ',nofailover'));

describe('members:', () => {
  const RELEASE = 'self CONFIG SET cluster-replica-no-failover no';
  const reconcile = (replies: Replies = {}, scripts = files) =>
    stage(scripts, 'reconcile.sh', {
      env,
      args: '7',
      replies: { ...replies, 'self CONFIG GET': 'yes' },
      sleeps: 1,
    });

  reconcile(following).unless('releases a replica', [RELEASE], {
    'it lacks writes': when('self INFO', own({ slave_repl_offset: 99 })),
    'it is writing its AOF': when('self INFO', own({ aof_rewrite_in_progress: 1 })),
    'it calls an old address': {
      replies: { 'self INFO': own({ master_host: 'old' }), 'old INFO': master() },
    },
    'its master moves slots': moving('peer'),
    'it takes its master for dead': cluster(
      owner('peer', '0-16383', ',fail'),
      follower('self', 'peer'),
    ),
    'it is stopping': { before: 'touch /run/redis/stopping' },
  });
  reconcile(leading)
    .unless('releases a master', [RELEASE], {
      'it has not heard from the others': when('* CLUSTER INFO', 'cluster_state:fail'),
      'it moves slots': moving('self'),
      'it may be moving slots': when('self CLUSTER GETSLOTMIGRATIONS', null),
      'it is too busy to say so': when('self CLUSTER GETSLOTMIGRATIONS', 'BUSY running a script'),
      'a restore runs': RESTORING,
      'it is a replica that has just loaded': cluster(owner('peer'), follower('self', 'peer')),
    })
    .unless('admits replicas', ['self ACL SETUSER replica on'], {
      'it is a new node': cluster(owner('self', '')),
    });
  const tasks = (count: number) => `cluster_state:ok\ncluster_slot_migration_active_tasks:${count}`;
  reconcile({ ...leading, '* CLUSTER INFO': tasks(0) }, filesFor(Engine.redis('8.12'))).unless(
    'releases a master of Redis',
    [RELEASE],
    { 'it has a task': when('* CLUSTER INFO', tasks(1)) },
  );

  const answered = (settings: string) =>
    when('self CONFIG GET', { first: settings, after: 'sleep', later: null });
  const suspected = (flags = '') =>
    cluster(owner('self', '0-16383', ',fail?'), follower('peer', 'self', flags));
  stage(files, 'reconcile.sh', {
    env,
    // The trace ends when the background job has ended too.
    stubs: `${TRACED_KILL}; HUNG_SECONDS=100000; exec 6> /run/jobs; flock 6`,
    finally: 'flock /run/jobs true',
    replies: { ...leading, ...suspected().replies, ...answered('no').replies },
    sleeps: 20,
  }).unless('ends a master that hangs', ['kill -9 7'], {
    'it answers': when('self CONFIG GET', 'no'),
    'its replica still hears from it': cluster(owner('self'), follower('peer', 'self')),
    'its replica is held back': suspected(',nofailover'),
    'it is a replica': answered('no\npeer 6379'),
  });

  const heldBack = cluster(owner('peer'), follower('self', 'peer', ',nofailover'));
  stage(files, 'ready.sh', { env, replies: following })
    .unless('lets a rollout go on', ['exit 0'], {
      'the member has never been released': heldBack,
      'it is loading': when('self INFO', own({ loading: 1 })),
      'it has no link': when('self INFO', unlinked()),
    })
    .does('keeps a member ready while its shard receives slots', ['exit 0'], {
      ...heldBack,
      before: 'touch /run/redis/was-released',
    });

  const clients = 'id=7 fd=1 flags=b cmd=blpop\nid=8 fd=2 flags=b cmd=set';
  stage(filesFor(Engine.redis('8.12')), 'stop.sh', {
    env,
    replies: { ...leading, '* CLUSTER INFO': tasks(0), 'self CLIENT LIST': clients },
  }).does('spares blocked clients UNBLOCKED', [
    'self CLIENT PAUSE',
    'self CLIENT KILL ID 7\npeer CLUSTER FAILOVER',
    'self CLIENT UNPAUSE',
  ]);

  stage(files, 'stop.sh', { env, replies: leading })
    .does('holds itself back for good', [
      `self ${HOLD_BACK}`,
      'sleep',
      `self ${HOLD_BACK}`,
      'file /run/redis/stopping',
    ])
    .does('holds back replicas that did not take over', [`peer ${HOLD_BACK}`])
    .unless('hands over', ['peer CLUSTER FAILOVER$'], {
      'it moves slots': moving('self'),
      'the replica is held back': HELD_BACK_PEER,
      'the replica has no link': when('peer INFO', unlinked()),
      'the replica follows another': when('peer INFO', replica({ master_host: 'other' })),
    });

  // Each command and each sleep takes a second, as a timeout does.
  const slowClock = 'now() { wc -l < /run/trace; }';
  stage(files, 'stop.sh', { env, replies: leading, stubs: slowClock })
    .does(
      'hands over although its first command timed out',
      ['peer CLUSTER FAILOVER$'],
      when(`self ${HOLD_BACK}`, { first: null, after: 'sleep', later: 'OK' }),
    )
    .does(
      'logs that it gives up on a silent server',
      ['*without a handover', 'exit 0'],
      when(`self ${HOLD_BACK}`, null),
    );

  const identity = `echo '${view('self', owner('self'))}' > nodes.conf`;
  const withWrite = `${WITH_DATA}; echo write > appendonlydir/a.incr.aof`;
  const stale = when('peer INFO', unlinked({ master_link_down_since_seconds: 600 }));
  const start = { env, before: `${WITH_DATA}; ${identity}`, stubs: 'kill() { wait; false; }' };
  stage(files, 'init.sh', { ...start, replies: { ...leading, 'peer INFO': unlinked() } })
    .does('gives up its slots without its data', ['file /data/nodes.conf.old'], {
      before: identity,
    })
    .does(
      'waits for a silent replica',
      ['peer CLUSTER FAILOVER', 'server'],
      when('peer INFO', { first: null, after: 'sleep', later: unlinked() }),
    )
    .does(
      'lets a replica take over before it halts without nodes.conf',
      ['peer CLUSTER FAILOVER', '*nodes.conf is empty or missing'],
      { before: `${withWrite}; touch -d @0 last-write` },
    )
    .does(
      'halts with an AOF that loads, and the time of its last write',
      ['*removing 2 zero bytes', '*nodes.conf is empty or missing', 'file /data/last-write'],
      { before: `${withWrite}; head -c 2 /dev/zero >> appendonlydir/a.incr.aof` },
    )
    .unless('starts its server', ['server'], {
      'it has data, but no nodes.conf': { before: withWrite },
      'it has a large snapshot, but no nodes.conf': { before: 'seq 1000 > dump.rdb' },
    })
    .does('holds back a stale replica', [`peer ${HOLD_BACK}`, 'server'], stale)
    .does('prefers the replica with the most writes', ['third CLUSTER FAILOVER'], {
      env: { MEMBERS: 'self third peer' },
      replies: {
        'third CLUSTER NODES': view('third', owner('self'), follower('third', 'self')),
        'third INFO': unlinked({ slave_repl_offset: 101 }),
      },
    })
    .unless('lets a replica go first', ['peer CLUSTER FAILOVER', 'server'], {
      'its own disk is newer': stale,
      'the replica does not say how old its data is': when(
        'peer INFO persistence replication keyspace',
        { first: unlinked(), after: 'peer CLUSTER NODES', later: null },
      ),
    });

  const [source, bystander] = [owner('source', '10-19'), owner('third', '20-16383')];
  const target = owner('self', '0-14', ',nofailover').replace(' 1 connected', ' 2 connected');
  const saved = view('self', target, owner('source', '15-19'), bystander);
  stage(files, 'init.sh', {
    ...start,
    before: `${WITH_DATA}; echo '${saved}' > nodes.conf`,
    replies: {
      self: null,
      'peer INFO': replica(),
      ...cluster(owner('self', '0-9'), source, bystander).replies,
    },
    stubs: `${start.stubs}; ${TRACED_DISK}`,
    finally: 'cat nodes.conf',
  })
    .unless('undoes a move', ['SOURCE * 10-19'], {
      'a node is silent': when('third', null),
      'a node knows of it': when('third CLUSTER NODES', view('third', target, source, bystander)),
    })
    .does('flushes nodes.conf before that replaces the old one', [
      'sync nodes.conf.new$',
      'mv nodes.conf.new',
    ])
    .does(
      'starts, and keeps the old nodes.conf, if the flush fails',
      ['server', 'SOURCE * connected 15-19$'],
      when('sync', null),
    );
});

describe('manager:', () => {
  const first = [owner('self'), follower('peer', 'self')];
  const second = [owner('target', ''), follower('spare', 'target')];
  const manager = (replies: Replies = {}) =>
    stage(files, 'manager.sh', {
      env: {
        MEMBERS: 'self peer target spare',
        SHARD_SIZE: '2',
        SHARD_COUNT: '2',
        RELEASE: 'redis',
      },
      replies: {
        ...replies,
        ...NO_MOVES,
        '* CONFIG GET': 'cluster-announce-human-nodename\npod/node/zone',
        '* INFO': replies['* INFO'] ?? master(),
        '* EVAL': 'move 1 1',
      },
      sleeps: 0,
    });
  const MOVE = 'self CLUSTER MIGRATESLOTS';

  // The third master has been gone for 100 s. Two other masters are up.
  const gone = (flags = ',fail', seconds = 100) =>
    owner('gone', '2-16383', flags).replace(' 0 0 1 ', ` 0 ${(1000 - seconds) * 1000} 1 `);
  const survivors = [owner('self', '0'), owner('third', '1'), follower('spare', 'gone')];
  const seenBy = (host: string, ...nodes: string[]) =>
    when(`${host} CLUSTER NODES`, view(host, ...nodes));
  const unlinkedFor = (seconds: number) =>
    unlinked({ master_host: 'gone', master_link_down_since_seconds: seconds });
  stage(files, 'manager.sh', {
    env: {
      MEMBERS: 'self peer third target gone spare',
      SHARD_SIZE: '2',
      SHARD_COUNT: '3',
      RELEASE: 'redis',
    },
    replies: {
      gone: null,
      peer: null,
      target: null,
      ...cluster(...survivors, gone()).replies,
      'gone CLUSTER NODES': null,
      ...NO_MOVES,
      '* INFO server': 'server_time_usec:1000000000\nuptime_in_seconds:900',
      'spare INFO persistence': unlinkedFor(100),
      '* CONFIG GET': 'cluster-announce-human-nodename\npod/node/zone',
      '* INFO': master(),
    },
    sleeps: 0,
  }).unless('elects a replica after a long outage', ['spare CLUSTER FAILOVER FORCE'], {
    'another member heard its master later': seenBy('third', ...survivors, gone(',fail', 80)),
    'another member still hears its master': seenBy('third', ...survivors, gone('')),
    'it lost its link earlier': when('spare INFO persistence', unlinkedFor(120)),
    'it never had a link': when('spare INFO persistence', unlinkedFor(-1)),
    'most masters are still down': when('third', null),
    'it is held back': seenBy(
      'spare',
      ...survivors.slice(0, 2),
      follower('spare', 'gone', ',nofailover'),
      gone(),
    ),
  });

  manager(cluster(...first, ...second).replies)
    .does('has the target sync every write, before and after', [
      `spare ${HOLD_BACK} * appendfsync always`,
      MOVE,
      `spare ${HOLD_BACK}`,
    ])
    .does(
      'holds back the source of a slot with very many keys',
      [`peer ${HOLD_BACK}`, MOVE],
      when('self EVAL', 'move 1 100001'),
    )
    .unless('moves slots', [MOVE], {
      "the target's replica stays promotable": when('spare CONFIG SET', null),
      'the target is full': when('self EVAL', 'move 0 0'),
      'the source does not tell the size': when('self EVAL', null),
      'the functions were not copied': when('target FUNCTION RESTORE', 'ERR'),
      'a move is under way': moving('target'),
      'a member is held back': cluster(
        first[0],
        follower('peer', 'self', ',nofailover'),
        ...second,
      ),
      'a member is taken for dead': when(
        'self CLUSTER NODES',
        view('self', first[0], follower('peer', 'self', ',fail?'), ...second),
      ),
      'the members disagree': when(
        'spare CLUSTER NODES',
        view('spare', owner('self', '0-9'), first[1], ...second),
      ),
    });

  manager({
    ...cluster(...first).replies,
    ...cluster(second[0]).replies,
    '* INFO': master(EMPTY),
  }).unless('meets a stranger', ['self CLUSTER MEET target'], {
    'it has keys': when('target INFO', master()),
    'it has slots': cluster(owner('target', '0-9')),
  });

  const half = [owner('self', '0-8191'), first[1]];
  const orphaned = (flags: string) =>
    cluster(...half, second[0], follower('spare', 'gone'), owner('gone', '8192-16383', flags));
  manager(orphaned(',fail').replies).unless(
    'promotes the last copy',
    ['spare CLUSTER FAILOVER TAKEOVER'],
    {
      'its master may be alive': orphaned(''),
      'a member of its shard is silent': when('target', null),
    },
  );
  manager({ ...orphaned(',fail').replies, '* INFO': master(EMPTY) }).unless(
    'has a member follow another',
    ['spare CLUSTER REPLICATE'],
    {
      'it has the last copy': when('spare INFO', unlinked()),
      'it may have the last copy': when('spare INFO', unlinked({ ...EMPTY, loading: 1 })),
      'both own slots': cluster(
        ...half,
        owner('target', '8192-9000'),
        owner('spare', '9001-16383'),
      ),
    },
  );
  manager(cluster(...first, ...second, owner('gone', '')).replies).unless(
    'forgets a node',
    ['* CLUSTER FORGET GONE'],
    { 'it owns slots': cluster(...half, ...second, owner('gone', '8192-16383')) },
  );
});

describe('backup and restore:', () => {
  stage(files, 'archive.sh', {
    env: { ...env, SHARD_SIZE: '2' },
    before: 'touch /backup/dump.rdb; echo 5 0 > /backup/loaded',
    replies: leading,
  }).unless('passes an archive on', ['exit 0'], {
    'slots are moving': moving('self'),
    'a shard has two masters': {
      replies: { ...cluster(owner('peer')).replies, 'peer INFO': master() },
    },
    "a shard's backup fails": { stubs: 'sh() { false; }' },
    'it lacks a file': { stubs: 'tar() { has "$*" shard0.rdb || command tar "$@"; }' },
  });

  stage({ ...files, ...sentScript('gate.sh') }, 'gate.sh', {
    env,
    args: 'loader master',
    replies: {
      ...leading,
      'self ACL LIST': 'user default on nopass ~* +@all',
      'self CONFIG GET': 'maxmemory\n1',
      'self ACL DELUSER': '1',
    },
  })
    .does(
      'reopens after a failure',
      ['self ACL DELUSER loader', 'exit 1'],
      when(`self ${HOLD_BACK}`, null),
    )
    .unless('reports a closed gate', ['state=closed'], {
      'another restore runs': RESTORING,
      'it could not save the users': when('self ACL LIST', null),
      'it is no master': when('self INFO', replica()),
      'a user keeps its keys': when('self ACL SETUSER * resetkeys', 'ERR'),
    });

  const distribute = {
    ...files,
    ...sentScript('distribute.sh', files['server.sh'] + SCRIPTS['restore-mark.sh']),
  };
  const restore = {
    env: {
      ...env,
      FILES: 'dump.rdb/0-16383',
      TARGETS: 'self/0-16383',
      REPLICAS: 'peer',
      LOADER: 'loader',
      LUA: 'lua',
      LARGEST: '1',
      CLAIM: 'no',
      BYTES: '4',
    },
    replies: {
      ...leading,
      '* PING': 'PONG',
      '* EVAL': '0',
      'self ACL WHOAMI': 'loader',
      'self FUNCTION LOAD': 'unfinished_restore',
    },
  };
  stage(distribute, 'distribute.sh', { ...restore, args: 'check', input: 'data' }).unless(
    'accepts a file',
    ['exit 0'],
    {
      'part of it is missing': { input: 'da' },
      'a master is unreachable': when('self PING', null),
    },
  );
  stage(distribute, 'distribute.sh', { ...restore, args: 'replace' })
    .does(
      'waits for a lagging replica',
      ['sleep', 'exit 0'],
      when('peer INFO', {
        first: replica({ slave_repl_offset: 99 }),
        after: 'sleep',
        later: replica(),
      }),
    )
    .unless('erases a shard', ['self FUNCTION FLUSH'], {
      'its master has changed': when('self INFO', replica()),
      'the cluster is down': when('* CLUSTER INFO', 'cluster_state:fail'),
    })
    .does('keeps its mark until the end', [
      'self FUNCTION LOAD',
      'self EVAL',
      'private EVAL',
      'self FUNCTION DELETE',
    ])
    .unless('erases keys', ['self EVAL'], { 'it is not marked': when('self FUNCTION LOAD', 'ERR') })
    .unless('succeeds', ['exit 0'], {
      'a master restarted meanwhile': when('self ACL WHOAMI', {
        first: 'loader',
        after: 'private EVAL',
        later: 'WRONGPASS',
      }),
      'a function is rejected': when('self FUNCTION RESTORE', 'ERR'),
    });
});

// After a downgrade from 9.1, the server exited with "corrupted cluster config file".
const beforeZones = filesFor(Engine.valkey('9.0'));
stage(beforeZones, 'init.sh', { env, stubs: 'kill() { wait; false; }' }).does(
  'repairs the files of a later version',
  ['sh /etc/redis/forget-zones.sh', 'server'],
);
stage(beforeZones, 'forget-zones.sh', {
  env,
  before: "echo 'ID self:6379@16379,,availability-zone=a,shard-id=b myself' > nodes.conf",
  finally: 'cat nodes.conf',
}).does('removes only the zones', ['ID self:6379@16379,,shard-id=b myself$']);
