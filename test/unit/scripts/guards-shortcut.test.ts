import { ExternalRedis, type RedisProps } from '../../../lib';
import { render } from '../../support';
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

// When a stopping master promotes a replica itself, and when it leaves that to Sentinel.
// Also when failover.sh announces the replica that Sentinel has promoted.
// support/stage/ explains the notation.

const { files } = render({ masterName: 'redis' });

const NAMED = 'SENTINEL GET-MASTER-ADDR';
const HELLO = 'PUBLISH __sentinel__:hello';
const HOLD_BACK = 'CONFIG SET replica-priority 0 replica-announced no';
const PAUSE = 'self CLIENT PAUSE';
const PROMOTE = 'REPLICAOF NO ONE';
const REJECT_WRITES = 'self CONFIG SET min-replicas-to-write 99';
const FALLBACK = '*leaving the failover to Sentinel:';

/** This pod's Sentinel saves the epoch of a hello that is not in its own name. */
const SAVES_EPOCH = `record() {
  printf '%s\\n' "$*" >> /run/trace
  case $* in
    *"${HELLO} $SELF,"*) ;;
    "$SELF:26379 ${HELLO}"*)
      echo "$*" | sed -E 's/([^,]*,){3}([0-9]+).*/sentinel current-epoch \\2/' > "$SAVED_CONF" ;;
  esac
}`;

/** What this pod's Sentinel knows about the master. */
function seen({ ip = 'self', flags = 'master', silence = 10 } = {}): string {
  return `ip\n${ip}\nflags\n${flags}\nlast-ok-ping-reply\n${silence}\nconfig-epoch\n3`;
}

/** The ages of the other Sentinels' last messages. */
const heard = (...ages: number[]) => ages.map((age) => `last-hello-message\n${age}`).join('\n');

/** What this pod's Sentinel thinks of each replica. */
const listed = (...flags: string[]) => flags.map((flag) => `flags\n${flag}`).join('\n');

const RUNNING = 'touch /run/redis/redis.conf; mkdir sentinel';

/** Sentinel has voted in epoch 7, since the failover of epoch 3. */
const HEALTHY = {
  before: `${RUNNING}; echo sentinel current-epoch 7 > sentinel/sentinel.conf`,
  stubs: SAVES_EPOCH,
  replies: {
    'self ROLE': 'master\n100',
    'self INFO': master(),
    '* INFO': replica(),
    '* SENTINEL MASTER': seen(),
    '* SENTINEL SENTINELS': heard(10, 10),
    '* SENTINEL REPLICAS': listed('slave', 'slave'),
    [`* ${NAMED}`]: 'peer\n6379',
    [`*:26379 ${HELLO}`]: '1',
    [`* ${HELLO}`]: 'QUEUED',
    '* EXEC': 'OK\n0\n3\n3',
  },
} satisfies Scene;

/** A replica that is healthy until writes are paused. */
const oncePaused = (host: string, later: Reply) =>
  when(`${host} INFO`, { first: replica(), after: PAUSE, later });

const lagging = replica({ slave_repl_offset: 99 });
const pinned = replica({ slave_priority: 0 });

const NOT_SWITCHED = {
  replies: { [`peer:26379 ${NAMED}`]: 'self', [`third:26379 ${NAMED}`]: null },
};

stage(files, 'stop-redis.sh', HEALTHY)
  .unless('promotes a replica', [`* ${PROMOTE}`], {
    'it is a replica itself': when('self INFO', replica()),
    'the successor lacks writes': when('peer INFO', lagging),
    'another replica lacks writes': when('third INFO', lagging),
    'the last write came just before the pause': when('self ROLE', 'master\n101'),
    'a replica is silent': when('third INFO', null),
    'a replica was silent just before the pause': when('third INFO', {
      first: null,
      after: PAUSE,
      later: replica(),
    }),
    'a replica falls silent': oncePaused('third', null),
    'a replica that was held back falls silent': when('third INFO', {
      first: replica(HELD_BACK),
      after: PAUSE,
      later: null,
    }),
    'a replica has no link': when('third INFO', unlinked()),
    'a replica follows another master': when('third INFO', replica({ master_host: 'peer' })),
    'another member is a master too': when('third INFO', master()),
    'an operator has ruled out all': { replies: { 'peer INFO': pinned, 'third INFO': pinned } },
    'no other replica could outrank a late promotion': when('third INFO', pinned),
    'its Sentinel takes both replicas for down': when(
      '* SENTINEL REPLICAS',
      listed('s_down,slave', 's_down,slave'),
    ),
    'members were added that this pod does not know': when(
      '* SENTINEL REPLICAS',
      listed('slave', 'slave', 'slave', 'slave'),
    ),
    'the successor has begun to stop': oncePaused('peer', replica(HELD_BACK)),
    'its Sentinel is cut off': when('* SENTINEL SENTINELS', heard(4000, 4000)),
    'its Sentinel is silent': when('self:26379', null),
    'its Sentinel drops the hello': { stubs: '' },
    'its Sentinel has seen a later epoch meanwhile': {
      stubs: SAVES_EPOCH.replace('current-epoch \\2', 'current-epoch 9'),
    },
    'its Sentinel names another master': when('* SENTINEL MASTER', seen({ ip: 'third' })),
    'a failover is in progress': when(
      '* SENTINEL MASTER',
      seen({ flags: 'master,failover_in_progress' }),
    ),
    'an election may have begun': when('* SENTINEL MASTER', seen({ silence: 4000 })),
    'the first pause was refused': when(PAUSE, { first: 'BUSY', after: 'self ROLE', later: 'OK' }),
    'Redis stalled after the first pause': when('self ROLE', null),
    'it was demoted before the pause': when('self ROLE', 'slave\n100'),
  })
  .does('lets paused clients wait instead of getting NOREPLICAS', [
    'self CLIENT PAUSE',
    'self CONFIG SET *min-replicas-to-write 0',
    'third REPLICAOF',
  ])
  .unless('points the others at the successor', ['third REPLICAOF peer 6379'], {
    'the promotion timed out': when('peer EXEC', null),
    'the promotion was aborted': when('peer EXEC', 'EXECABORT Transaction discarded'),
    'the promotion failed': when('peer EXEC', 'ERR\n0\n3\n3'),
    'only one Sentinel has switched': NOT_SWITCHED,
  })
  .unless('tells a Sentinel of the successor', [`third:26379 ${HELLO} *,peer,6379,`], {
    'the promotion timed out': when('peer EXEC', null),
  })
  .does('promotes and announces in one transaction, which disconnects readers', [
    'peer MULTI',
    `peer ${PROMOTE}`,
    'peer CLIENT KILL TYPE normal',
    `peer ${HELLO} self,26379,*,8,redis,peer,6379,8$`,
    `peer ${HELLO} third,26379,*,8,redis,peer,6379,8$`,
    'peer EXEC',
  ])
  .does('stops its PINGs, which would put a replica ahead of the successor', [
    'self CONFIG SET repl-ping-replica-period 1000000',
    'self ROLE',
    `peer ${PROMOTE}`,
  ])
  .does('disconnects its clients last, when they cannot come back', [
    PAUSE,
    'peer WAIT 1 ',
    'self CONFIG SET bind 127.0.0.1$',
    'self CLIENT KILL TYPE normal',
    'self CLIENT KILL TYPE pubsub',
    '*took the shortcut: promoted peer in epoch 8',
  ])
  .does('starts with epoch 1', ['*promoted peer in epoch 1'], {
    before: `${RUNNING}; touch sentinel/sentinel.conf`,
  })
  .does('needs only a majority of the Sentinels', ['*took the shortcut'], {
    replies: { 'third:26379': null, '* SENTINEL SENTINELS': heard(10, 4000) },
  })
  .does(
    "prefers an operator's choice",
    [`third ${PROMOTE}`],
    when('third INFO', replica({ slave_priority: 20 })),
  )
  .does(
    'holds back a lagging replica instead',
    [`${FALLBACK} a replica lacks writes`, `third ${HOLD_BACK}`],
    when('third INFO', lagging),
  )
  .does(
    'holds back a successor that hangs',
    [`${FALLBACK} peer has not confirmed`, REJECT_WRITES, `peer ${HOLD_BACK}`],
    {
      replies: {
        'peer MULTI': null,
        'peer INFO': { first: replica(), after: 'peer MULTI', later: null },
      },
    },
  )
  .does(
    'falls back if the Sentinels do not switch',
    [`${FALLBACK} too few Sentinels have switched`, REJECT_WRITES],
    NOT_SWITCHED,
  );

for (const host of ['self', 'peer', 'third'])
  stage(files, 'stop-redis.sh', HEALTHY).does(
    `reserves the epoch on the Sentinel of ${host} before the pause, and tells it of the successor`,
    [
      `${host}:26379 ${HELLO} *,8,redis,self,6379,0$`,
      PAUSE,
      'peer EXEC',
      `${host}:26379 ${HELLO} *,8,redis,peer,6379,8$`,
      'third REPLICAOF peer',
    ],
  );

stage(render({ members: 5 }).files, 'stop-redis.sh', {
  ...HEALTHY,
  env: { MEMBERS: 'self peer third unit4 unit5' },
  replies: {
    'unit4:26379': null,
    'unit5:26379': null,
    ...HEALTHY.replies,
    '* SENTINEL REPLICAS': listed('slave', 'slave', 'slave', 'slave'),
  },
})
  .does('passes over priority 0', [`third ${PROMOTE}`], when('peer INFO', pinned))
  .unless('takes the shortcut with three of five Sentinels', ['*took the shortcut'], {
    'its Sentinel takes a replica for down': when(
      '* SENTINEL REPLICAS',
      listed('s_down,slave', 'slave', 'slave', 'slave'),
    ),
    'only two are heard': when('* SENTINEL SENTINELS', heard(10, 4000, 4000, 4000)),
    'only two switch': when(`third:26379 ${NAMED}`, 'self'),
    'the last replica lacks writes': when('unit5 INFO', lagging),
  });

const overIpv6 = (changes: Fields = {}) => replica({ master_host: 'fd00::1', ...changes });

stage(files, 'stop-redis.sh', {
  ...HEALTHY,
  env: { MEMBERS: 'fd00::1 fd00::2 fd00::3' },
  replies: {
    ...HEALTHY.replies,
    '* INFO': overIpv6(),
    '* SENTINEL MASTER': seen({ ip: 'fd00::1' }),
    [`* ${NAMED}`]: 'fd00::2\n6379',
  },
}).unless(
  'takes the shortcut with IPv6',
  [
    `fd00::2 ${HELLO} fd00::1,26379,*,8,redis,fd00::2,6379,8$`,
    'fd00::3 REPLICAOF fd00::2 6379',
    '*took the shortcut',
  ],
  {
    'a replica follows a similar address': when(
      'fd00::3 INFO',
      overIpv6({ master_host: 'fd00::11' }),
    ),
    'the Sentinels name a similar address': when(`* ${NAMED}`, 'fd00::22\n6379'),
  },
);

const passwordSecret = { secret: 'source', key: 'password' };
const from = ExternalRedis.server({ host: '10.0.0.1', passwordSecret });

const WITHOUT_SHORTCUT: Record<string, RedisProps> = {
  'minReplicasToWrite 0': { failover: { minReplicasToWrite: 0, allowMinorityWrites: true } },
  'writes on the minority side': {
    members: 5,
    failover: { minReplicasToWrite: 1, allowMinorityWrites: true },
  },
  'a migration': { migration: { from } },
};

for (const [name, props] of Object.entries(WITHOUT_SHORTCUT))
  stage(render(props).files, 'stop-redis.sh', HEALTHY).does(`has no shortcut with ${name}`, [
    `${FALLBACK} this release has no shortcut`,
    PAUSE,
  ]);

const ORDER = 'self:26379 SENTINEL FAILOVER';

/** Sentinel saves this epoch when it gets the order. */
const savesOnOrder = (epoch: number) => `record() {
  printf '%s\\n' "$*" >> /run/trace
  case $* in '${ORDER}'*) echo sentinel current-epoch ${epoch} > "$SAVED_CONF" ;; esac
}`;

const chosen = (flags: string, host = 'peer') =>
  `ip\nthird\n${listed('slave')}\nip\n${host}\n${listed(flags)}`;

const CRASHED = {
  ...HEALTHY,
  stubs: savesOnOrder(8),
  sleeps: 3,
  replies: {
    'peer ROLE': 'Error: Server closed the connection',
    'peer INFO': master(),
    'third ROLE': 'slave',
    ...HEALTHY.replies,
    '* SENTINEL REPLICAS': chosen('slave,promoted'),
  },
} satisfies Scene;

const DOUBTS: Record<string, Scene> = {
  'Sentinel refuses the order': when(ORDER, 'INPROG Failover already in progress'),
  'the order times out': when(ORDER, null),
  'Sentinel has chosen none': when('* SENTINEL REPLICAS', chosen('slave')),
  'it is not promoted yet': when('peer INFO', replica()),
  'it is silent': when('peer INFO', null),
  'the other replica is silent': when(`third ${HELLO}`, null),
  'that is a master too': when('third ROLE', 'master'),
  'Sentinel has not saved the epoch': { stubs: '' },
  'another election has begun': { stubs: savesOnOrder(9) },
  'the epoch may have spread too late': when('* SENTINEL MASTER', {
    first: seen(),
    after: 'third ROLE',
    later: seen({ silence: 4000 }),
  }),
  'Sentinel has another replica to tell': when(
    '* SENTINEL REPLICAS',
    `${listed('slave')}\n${chosen('slave,promoted')}`,
  ),
};

for (const [doubt, scene] of Object.entries({ ...DOUBTS, 'few Sentinels switch': NOT_SWITCHED }))
  stage(files, 'failover.sh', CRASHED).does(
    `logs why it does not announce if ${doubt}`,
    ['*leaving the rest of the failover to Sentinel: [a-z]'],
    scene,
  );

stage(files, 'failover.sh', CRASHED)
  .unless('announces a replica', [`* ${HELLO} *,6379,[1-9]`], DOUBTS)
  .unless(
    'points the others at it',
    [`third:26379 ${HELLO} *,8,redis,peer,6379,8$`, 'third REPLICAOF peer 6379'],
    {
      'only one Sentinel has switched': NOT_SWITCHED,
      'one has become a master': when('third WAIT 99 0', null),
    },
  )
  .does('announces an IPv6 address', [`* ${HELLO} *,fd00::2,6379,8$`], {
    env: { MEMBERS: 'self fd00::2 third' },
    replies: {
      'fd00::2 INFO': master(),
      '* SENTINEL REPLICAS': chosen('slave,promoted', 'fd00::2'),
    },
  });
