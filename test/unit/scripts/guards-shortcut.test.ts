import { RedisStorage } from '../../../lib';
import { render } from '../../support';
import { LOGGED } from '../../support/logged';
import {
  type Fields,
  HELD_BACK,
  master,
  type Reply,
  replica,
  type Scene,
  stage,
  unlinked,
  when,
} from '../../support/stage';
import {
  entries,
  HELLO,
  HOLD_BACK,
  heard,
  listed,
  monitoring,
  PROMOTE,
  PROMOTION,
  SENTINEL_CONF,
  seen,
  TRACED_KILL,
  TRACED_NOTIFY,
  withStubs,
} from '../../support/stage/sentinel';

// When the master's own pod promotes a replica, in a planned stop or after a crash, and when it
// leaves that to Sentinel. support/stage/ explains the notation.

const { files } = render({ masterName: 'redis' });

const PAUSE = 'self CLIENT PAUSE';
const CLAIM = 'self PUBLISH __scripts__ failover';
const REJECT_WRITES = 'self CONFIG SET min-replicas-to-write 99';
const TOOK_SHORTCUT = `*${LOGGED.tookShortcut}`;
const NOTICE = 'sleep 1.2';
const REPLICAS = '* SENTINEL REPLICAS';
const RUNNING = 'touch /run/redis/redis.conf';

/** A Sentinel that accepts the announcement of this successor. */
const switchesTo = (successor: string, from = 'self') => ({
  first: seen(from),
  after: `${successor} EXEC`,
  later: seen(successor),
});

/** The clock jumps by ten seconds when the trace gets this line. */
const stallsAt = (line: string) =>
  `uptime_ms() { if is_traced '${line}'; then echo 10000; else echo 0; fi; }`;

const HEALTHY = {
  before: `${RUNNING}; ${monitoring('self')}`,
  replies: {
    'self ROLE': 'master\n100',
    'self INFO': master(),
    '* INFO': replica(),
    '* SENTINEL MASTER': switchesTo('peer'),
    [REPLICAS]: entries(listed(), listed()),
    [`* ${HELLO}`]: '1',
    ...PROMOTION,
  },
  sleeps: 20,
} satisfies Scene;

/** A replica that is healthy until writes are paused. */
const oncePaused = (host: string, later: Reply) =>
  when(`${host} INFO`, { first: replica(), after: PAUSE, later });

const bothReplicas = (reply: Reply) => ({ replies: { 'peer INFO': reply, 'third INFO': reply } });

const lagging = replica({ slave_repl_offset: 99 });
const pinned = replica({ slave_priority: 0 });

const NOT_SWITCHED = {
  replies: { 'peer:26379 SENTINEL MASTER': seen('self'), 'third:26379': null },
};
const NO_NETWORK = when('* connect', null);

/** What keeps a pod from reserving an epoch. */
const DOUBTS: Record<string, Scene> = {
  'its Sentinel alone answers': { replies: { 'peer:26379': null, 'third:26379': null } },
  'a Sentinel names another master': when('third:26379 SENTINEL MASTER', seen('third')),
  'a Sentinel takes the master for down': when(
    'third:26379 SENTINEL MASTER',
    seen('self', { flags: 's_down,master' }),
  ),
  'a failover is in progress': when(
    'third:26379 SENTINEL MASTER',
    seen('self', { flags: 'master,failover_in_progress' }),
  ),
};

stage(files, 'stop-redis.sh', HEALTHY)
  .unless('promotes a replica', [`* ${PROMOTE}`], {
    ...DOUBTS,
    'it is a replica itself': when('self INFO', replica()),
    'the last write came just before the pause': when('self ROLE', 'master\n101'),
    'an operator has ruled out all': bothReplicas(pinned),
    'an election may have begun': { stubs: stallsAt(PAUSE) },
    'another failover has claimed the writes': when(CLAIM, null),
    'Redis stalled after the pause': when('self ROLE', null),
    'it was demoted before the pause': when('self ROLE', 'slave\n100'),
  })
  .unless('chooses a replica', [`peer ${PROMOTE}`], {
    'it lacks writes': when('peer INFO', lagging),
    'it is silent': when('peer INFO', null),
    'it falls silent': oncePaused('peer', null),
    'it has no link': when('peer INFO', unlinked()),
    'it follows another master': when('peer INFO', replica({ master_host: 'third' })),
    'it is a master with older data': when('peer INFO', master({ connected_slaves: 0 })),
    'an operator has ruled it out': when('peer INFO', pinned),
    'it has begun to stop': oncePaused('peer', replica(HELD_BACK)),
  })
  .does(
    "prefers an operator's choice",
    [`third ${PROMOTE}`],
    when('third INFO', replica({ slave_priority: 20 })),
  )
  .does(
    'waits for a replica that is just behind',
    [`peer ${PROMOTE}`],
    when('peer INFO', { first: lagging, after: 'sleep 0.01', later: replica() }),
  )
  .unless(
    'turns min-replicas-to-write off only behind an endless pause',
    [`${PAUSE} 86400000 WRITE`, 'self CONFIG SET *min-replicas-to-write 0', 'third REPLICAOF'],
    {
      'the pause timed out': when(PAUSE, null),
    },
  )
  .unless('points the others at the successor', ['third REPLICAOF peer 6379'], {
    'the promotion timed out': when('peer EXEC', null),
    'the promotion was aborted': when('peer EXEC', 'EXECABORT Transaction discarded'),
    'the promotion failed': when('peer EXEC', 'ERR\n0'),
    'one has become a master': when('third WAIT 99 0', null),
  })
  .unless('tells a Sentinel of the successor', [`third:26379 ${HELLO} *,peer,6379,`], {
    'the promotion timed out': when('peer EXEC', null),
    'an election may have begun during the promotion': { stubs: stallsAt('peer EXEC') },
  })
  .does('disconnects readers in the transaction that promotes', [
    'peer MULTI',
    `peer ${PROMOTE}`,
    'peer CLIENT KILL TYPE normal',
    'peer EXEC',
  ])
  .does('stops its PINGs, which would put a replica ahead of the successor', [
    'self CONFIG SET repl-ping-replica-period 2000000',
    'self ROLE',
    `peer ${PROMOTE}`,
  ])
  .does('disconnects its clients last, when they cannot come back', [
    PAUSE,
    TOOK_SHORTCUT,
    'self CONFIG SET bind 127.0.0.1$',
    'self CLIENT KILL TYPE normal',
    'self CLIENT KILL TYPE pubsub',
  ])
  .does('starts with epoch 1', [`* ${HELLO} *,1,redis,peer,6379,1$`], {
    before: `${RUNNING}; touch ${SENTINEL_CONF}`,
  })
  .does('needs only a majority of the Sentinels', [TOOK_SHORTCUT], when('third:26379', null))
  .does(
    "reads a Sentinel that does not know the successor's run ID yet",
    [TOOK_SHORTCUT],
    when('* SENTINEL MASTER', { ...switchesTo('peer'), later: seen('peer', { runid: '' }) }),
  )
  .does(
    'holds back a lagging replica before it promotes the other',
    [`third ${HOLD_BACK}`, `peer ${PROMOTE}`],
    when('third INFO', lagging),
  )
  .does(
    "holds back another master's replica",
    [`peer ${HOLD_BACK}`],
    when('peer INFO', replica({ master_host: 'third' })),
  )
  .does('holds back a successor that hangs', [REJECT_WRITES, `peer ${HOLD_BACK}`, NOTICE], {
    replies: {
      'peer MULTI': null,
      'peer INFO': { first: replica(), after: 'peer MULTI', later: null },
    },
  })
  .does('falls back if the Sentinels do not switch', ['peer EXEC', REJECT_WRITES], NOT_SWITCHED)
  .does('ends its Sentinel if it has lost its network', ['self:26379 SHUTDOWN'], NO_NETWORK)
  .never(
    'ends its Sentinel if another pod can be reached',
    ['* SHUTDOWN'],
    when('peer* connect', null),
  );

for (const host of ['self', 'peer', 'third'])
  stage(files, 'stop-redis.sh', HEALTHY).does(
    `reserves the epoch at ${host} before the pause, and announces once the replicas have joined`,
    [
      `${host}:26379 ${HELLO} *,8,redis,self,6379,0$`,
      PAUSE,
      'peer EXEC',
      'peer WAIT 1 ',
      `${host}:26379 ${HELLO} ${host === 'self' ? 'third' : 'self'},*,8,redis,peer,6379,8$`,
    ],
  );

// Without a majority of the Sentinels, the hook only prepares the order.
stage(files, 'stop-redis.sh', {
  ...HEALTHY,
  replies: { 'peer:26379': null, 'third:26379': null, ...HEALTHY.replies },
})
  .does('keeps reconcile.sh from releasing it', ['file /run/redis/shared/stopping'])
  .does(
    'lets Sentinel see a replica held back',
    [`self ${HOLD_BACK}`, NOTICE],
    when('self INFO', replica()),
  )
  .does(
    'hands over if it was promoted meanwhile',
    [PAUSE],
    when('self INFO', { first: replica(), after: NOTICE, later: master() }),
  )
  .does('repeats a pause that timed out', [PAUSE, 'sleep', PAUSE], when(PAUSE, null))
  .does('repeats a pause that was refused', [PAUSE, 'sleep', PAUSE], {
    replies: { [PAUSE]: 'BUSY', 'self ROLE': 'BUSY' },
  })
  .does('rejects writes before it ends the pause', [REJECT_WRITES, 'self CLIENT UNPAUSE'])
  .does('holds back a lagging replica', [`peer ${HOLD_BACK}`, NOTICE], when('peer INFO', lagging))
  .does(
    'holds back all if its disk alone has the last write',
    [`peer ${HOLD_BACK}`],
    when('self ROLE', 'master\n101'),
  )
  .does(
    'reads the last offset again if it has stalled',
    [`peer ${HOLD_BACK}`],
    when('self ROLE', { first: null, after: 'sleep 0.1', later: 'master\n101' }),
  );

const ON_EMPTY_DIR = render({ masterName: 'redis', storage: RedisStorage.emptyDir() }).files;
const KEEPS_LAST_COPY = `*${LOGGED.keepingLastCopy}`;
const SHUTDOWN = 'self:26379 SHUTDOWN';

const ALONE = {
  ...HEALTHY,
  replies: { ...HEALTHY.replies, [REPLICAS]: '', '* INFO': null },
  sleeps: 60,
} satisfies Scene;

stage(files, 'stop-redis.sh', ALONE).never('waits for a copy of data that is on a PVC', [
  `*waiting for`,
]);

stage(ON_EMPTY_DIR, 'stop-redis.sh', ALONE)
  .unless('keeps the last copy', [KEEPS_LAST_COPY], {
    'a replica has it too': when(REPLICAS, listed()),
    'its Service is gone': { stubs: 'knock() { [ "$1" = self ] || echo 6379; }' },
  })
  .does('keeps the last copy if it is too slow to answer any knock', [KEEPS_LAST_COPY], NO_NETWORK)
  .never('ends the Sentinel that new pods must ask', [SHUTDOWN], NO_NETWORK)
  .does('still has time for a replica to catch up', [KEEPS_LAST_COPY, REJECT_WRITES, 'sleep 0.1'])
  .does(
    'waits for a successor if the replicas stop during the pause',
    [REJECT_WRITES, 'sleep 0.1', 'peer INFO', 'exit'],
    { replies: { [REPLICAS]: entries(listed(), listed()), 'self INFO': master({ slave0: '' }) } },
  );

const follower = (changes: Fields = {}) => replica({ master_host: 'peer', ...changes });

stage(ON_EMPTY_DIR, 'stop-redis.sh', {
  ...ALONE,
  replies: { ...ALONE.replies, 'self INFO': follower() },
}).unless('lets a replica be elected first', [`*${LOGGED.awaitingMaster}`, `self ${HOLD_BACK}`], {
  'its master runs': when('peer INFO', master()),
  'it was never in sync': when('self INFO', follower(HELD_BACK)),
  'it hangs': when('self INFO', null),
});

const FIVE = ['self', 'peer', 'third', 'unit4', 'unit5'];

stage(render({ masterName: 'redis', members: 5 }).files, 'stop-redis.sh', {
  ...HEALTHY,
  before: `${RUNNING}; ${monitoring('self', FIVE)}`,
  env: { MEMBERS: FIVE.join(' ') },
  replies: {
    'unit4:26379': null,
    'unit5:26379': null,
    ...HEALTHY.replies,
    [REPLICAS]: entries(listed(), listed(), listed(), listed()),
  },
}).unless('takes the shortcut with three of five Sentinels', ['peer WAIT 2 ', TOOK_SHORTCUT], {
  'only two answer': when('third:26379', null),
  'only two switch': when('third:26379 SENTINEL MASTER', seen('self')),
});

const IPV6 = ['fd00::1', 'fd00::2', 'fd00::3'];
const overIpv6 = (changes: Fields = {}) => replica({ master_host: 'fd00::1', ...changes });

stage(files, 'stop-redis.sh', {
  ...HEALTHY,
  before: `${RUNNING}; ${monitoring('fd00::1', IPV6)}`,
  env: { MEMBERS: IPV6.join(' ') },
  replies: {
    ...HEALTHY.replies,
    '* INFO': overIpv6(),
    '* SENTINEL MASTER': switchesTo('fd00::2', 'fd00::1'),
  },
}).unless(
  'takes the shortcut with IPv6',
  [`fd00::2:26379 ${HELLO} fd00::1,26379,*,8,redis,fd00::2,6379,8$`, TOOK_SHORTCUT],
  {
    'the successor follows a similar address': when(
      'fd00::2 INFO',
      overIpv6({ master_host: 'fd00::11' }),
    ),
    'the Sentinels name a similar address': when('* SENTINEL MASTER', {
      ...switchesTo('fd00::2', 'fd00::1'),
      later: seen('fd00::22'),
    }),
  },
);

const ORDER = 'self:26379 SENTINEL FAILOVER';
const OWN_VIEW = 'self:26379 SENTINEL MASTER';
const PEERS = '* SENTINEL SENTINELS';

const CRASHED = {
  ...HEALTHY,
  // The script ends when it has dealt with one exit of Redis.
  stubs: `${TRACED_KILL}; flock() { [ "$1" != -u ] || exit; }`,
  replies: {
    ...HEALTHY.replies,
    '* INFO': unlinked(),
    [PEERS]: entries(heard('peer'), heard('third')),
  },
} satisfies Scene;

const bothPeers = (state: Parameters<typeof heard>[1]) =>
  when(PEERS, entries(heard('peer', state), heard('third', state)));

/** What leaves the failover to an election. */
const TOO_LATE: Record<string, Scene> = {
  'another member is the master': { before: monitoring('peer') },
  'an election may have begun': when(OWN_VIEW, seen('self', { silence: 2000 })),
  'Redis has never answered its new Sentinel': when(OWN_VIEW, seen('self', { runid: '' })),
  'its Sentinel is silent': when('self:26379', null),
  'its Sentinel hears no hellos': bothPeers({ hello: 4000 }),
  'the other pods may have found it gone': bothPeers({ ping: 500 }),
  'its Sentinel has just started': { sleeps: 0 },
  'it cannot wait for the lock of Redis': withStubs(CRASHED, 'wait_for_redis_exit() { false; }'),
};

/** What leaves the choice of a replica to Sentinel. */
const UNKNOWN_DATA: Record<string, Scene> = {
  'a replica is silent': when('third INFO', null),
  'a replica has not seen the end of its link': when('third INFO', replica()),
  'another member acts as a master': when('third INFO', master()),
  'its Sentinel takes a replica for down': when(
    REPLICAS,
    entries(listed(), listed({ flags: 's_down,slave' })),
  ),
  'members were added that this pod does not know': when(
    REPLICAS,
    entries(listed(), listed(), listed(), listed()),
  ),
};

const STOPPING = `${monitoring('self')}; touch /run/redis/shared/stopping`;

stage(files, 'failover.sh', CRASHED)
  .unless('promotes a replica', [`* ${PROMOTE}`], { ...TOO_LATE, ...UNKNOWN_DATA, ...DOUBTS })
  .does('announces it once the replicas have joined', [
    'peer EXEC',
    'peer WAIT 1 ',
    `third:26379 ${HELLO} *,8,redis,peer,6379,8$`,
    TOOK_SHORTCUT,
  ])
  .does('prefers the most data to the best priority', [`third ${PROMOTE}`], {
    replies: {
      'peer INFO': unlinked({ slave_priority: 1 }),
      'third INFO': unlinked({ slave_repl_offset: 101 }),
    },
  })
  .does('orders a failover if the promotion fails', [ORDER], {
    replies: { 'peer EXEC': null, [OWN_VIEW]: seen('self') },
  });

stage(files, 'failover.sh', {
  ...CRASHED,
  before: STOPPING,
  replies: { ...NO_NETWORK.replies, ...CRASHED.replies },
}).unless('ends the Sentinel of a pod that has lost its network', ['kill 7'], {
  'the pod is not stopping': { before: monitoring('self') },
  'one port of one other pod can be reached': when('third:26379 connect', 'OK'),
});

const ORDERS = {
  ...CRASHED,
  replies: { 'third INFO': null, ...CRASHED.replies },
} satisfies Scene;

stage(files, 'failover.sh', ORDERS)
  .does(
    'has Sentinel read the final offsets first',
    ['notify refresh', 'sleep', ORDER],
    withStubs(ORDERS, TRACED_NOTIFY),
  )
  .does('gives up on a replica that stalls', [ORDER], when('third INFO', replica()))
  .unless('orders a failover', [ORDER], {
    ...TOO_LATE,
    'it has taken the shortcut': when('third INFO', unlinked()),
    'its checks were slow': when(OWN_VIEW, {
      first: seen('self'),
      after: 'third INFO',
      later: seen('self', { silence: 2000 }),
    }),
    'its pod has lost its network': { ...NO_NETWORK, before: STOPPING },
  });

stage(render({ masterName: 'redis', failover: { downAfter: '10s' } }).files, 'failover.sh', {
  ...ORDERS,
  replies: { [OWN_VIEW]: seen('self', { silence: 4500 }), ...ORDERS.replies },
}).unless('with a longer downAfter orders a failover after slow checks', [ORDER], {
  'an election may be near': when(OWN_VIEW, seen('self', { silence: 5000 })),
});
