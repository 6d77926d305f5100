import { Engine, Tls } from '../../../lib';
import { render } from '../../support';
import {
  EMPTY,
  type Fields,
  HELD_BACK,
  master,
  NOW,
  replica,
  type Scene,
  stage,
  TRACED_DISK,
  unlinked,
  WITH_DATA,
  when,
} from '../../support/stage';
import {
  FUSE_BLOWN,
  HOLD_BACK,
  monitoring,
  NAMED,
  REFUSED,
  SENTINEL_CONF,
  TRACED_KILL,
} from '../../support/stage/sentinel';

// What the scripts of a Sentinel release's members refuse to do. support/stage/ explains the notation.

const { files } = render({ engine: Engine.valkey('9.1') });

const NOTICE = 'sleep 1.2';
const MASTER_DOWN = when('* SENTINEL MASTER', 'flags\ns_down,master');
const MASTER_UP = when('* SENTINEL MASTER', 'flags\nmaster');

stage(files, 'init.sh', {
  replies: { [`* ${NAMED}`]: 'self', '* INFO': unlinked({ ...HELD_BACK, ...EMPTY }) },
  sleeps: 1,
})
  .unless('starts an empty master', ['server'], {
    'a member has keys': when('peer INFO', unlinked(HELD_BACK)),
    'a member is loading': when('peer INFO', unlinked({ ...HELD_BACK, ...EMPTY, loading: 1 })),
    'a member is silent': when('peer INFO', null),
    'a Sentinel disagrees': when(`peer:26379 ${NAMED}`, 'peer'),
    'its own Sentinel is silent': when('self:26379', null),
    'only its own Sentinel answers': { replies: { 'peer:26379': null, 'third:26379': null } },
    'the Sentinels name a stranger': when(`* ${NAMED}`, 'stranger'),
    'a Service is missing': { env: { MEMBERS: 'self peer $(REDIS_2_SERVICE_HOST)' } },
    'another pod has the volume': { before: 'exec 5> lock; flock 5' },
    'the AOF has stalled': { before: 'touch aof-stalled' },
  })
  .does('starts on SMB, where a second flock conflicts with the first', ['server'], {
    stubs: 'flock() { ! is_traced flock && record flock; }',
  })
  .does('starts once the previous pod has left', ['*another pod uses the volume', 'server'], {
    stubs: 'flock() { is_traced sleep; }',
  })
  .does('lets Sentinel forget a crashed process first', [NOTICE, 'server'], {
    before: 'touch /run/redis/redis.conf',
  })
  .does('replaces a fuse that was blown while no Redis ran', ['fifo'], {
    before: 'echo > /run/redis/shared/fuse',
    finally: 'stat -c %F /run/redis/shared/fuse',
  })
  .does('marks the volume, so that one server refuses it', ['file /data/had-members'])
  .does('kills Redis when the fuse blows', ['kill -KILL'], {
    stubs: `${TRACED_KILL}; server() { echo > "$FUSE"; until is_traced kill; do :; done; }`,
  })
  .does('starts a master held back', ['replica-priority 0'], {
    finally: 'cat /run/redis/redis.conf',
  })
  .does('hides the file with the password', ['600'], {
    finally: 'stat -c %a /run/redis/redis.conf',
  });

stage(render({ members: 1 }).files, 'init.sh', {
  env: { MEMBERS: 'self', REDIS_1_SERVICE_HOST: 'peer' },
  replies: { 'peer CONFIG GET': 'replica-announce-ip\npeer', 'peer INFO': master() },
  sleeps: 1,
}).unless('of one server yields to a new member for good', ['sleep', 'file /data/had-members'], {
  'that was never in sync': when('peer INFO', unlinked(HELD_BACK)),
  'that is another release, named redis-1': when('peer CONFIG GET', 'replica-announce-ip\n'),
});

stage(render({ members: 1 }).files, 'init.sh', { env: { MEMBERS: 'self' } }).unless(
  'starts the one server',
  ['server'],
  { 'its pod is from kubectl scale': { env: { POD_NAME: 'redis-1' } } },
);

const report = (address: string) => `id=3 addr=${address}:4000 fd=8 name=disk:complete:5 age=1`;

stage(files, 'init.sh', {
  before: WITH_DATA,
  replies: { [`* ${NAMED}`]: 'self', '* INFO': null, '* CLIENT LIST': report('127.0.0.1') },
  sleeps: 5,
}).unless('restarts a master without the others', ['server'], {
  'Sentinel may still promote one': { sleeps: 1 },
  'only a client says that their disks have data': when('* CLIENT LIST', report('10.0.0.9')),
});

const follower = (changes: Fields = {}) =>
  replica({ ...HELD_BACK, master_host: 'peer', ...changes });

stage(files, 'reconcile.sh', {
  replies: { ...MASTER_UP.replies, 'self INFO': follower(), '* INFO': master() },
  sleeps: 0,
})
  .unless('releases a replica', ['self CONFIG SET * replica-announced yes'], {
    'it lacks writes': when('self INFO', follower({ slave_repl_offset: 99 })),
    'it is writing its AOF': when('self INFO', follower({ aof_rewrite_in_progress: 1 })),
    'it has yet to write its AOF': when('self INFO', follower({ aof_rewrite_scheduled: 1 })),
    'it follows a stranger': when('self INFO', follower({ master_host: 'stranger' })),
    'Sentinel takes its master for down': MASTER_DOWN,
    'Sentinel is silent': when('* SENTINEL MASTER', null),
    'it is stopping': { before: 'touch /run/redis/shared/stopping' },
  })
  .does('gives it a better priority than a stock server has', [
    'self CONFIG SET replica-priority 99 ',
  ])
  .does('holds back a new master', [`self ${HOLD_BACK}`], when('self INFO', master()))
  .does(
    'marks a stalled AOF',
    ['file /data/aof-stalled'],
    when('self INFO', follower({ aof_last_bgrewrite_status: 'err', aof_rewrite_scheduled: 1 })),
  )
  .does('keeps the age of old data', ['file /data/last-write'], {
    ...when('self INFO', unlinked()),
    before: 'touch last-write',
  });

stage(files, 'reconcile.sh', {
  stubs: 'FENCE_MS=200',
  replies: {
    'self INFO': master(),
    '* INFO': replica(),
    'self CONFIG GET': 'repl-ping-replica-period\n2000000',
    'self PUBLISH': null,
    [`* ${NAMED}`]: 'self',
  },
  sleeps: 3,
})
  .unless(
    'ends an abandoned pause',
    ['self CONFIG SET min-replicas-to-write 1', 'self CLIENT UNPAUSE'],
    {
      'the pause has an end': when('self INFO', master({ min_slaves_good_slaves: 1 })),
      'the pause is not ours': when('self CONFIG GET', 'repl-ping-replica-period\n5'),
      'the pause is over': when('self PUBLISH', '0'),
      'the failover goes on': when('self INFO', {
        first: master(),
        after: 'self PUBLISH',
        later: replica(),
      }),
      'another member is a master': when('peer INFO', master()),
      'the Sentinels disagree': when(`third:26379 ${NAMED}`, 'peer'),
      'it is stopping': { before: 'touch /run/redis/shared/stopping' },
    },
  )
  .does(
    'demotes a paused master that was replaced',
    ['self REPLICAOF peer', 'self CLIENT UNPAUSE'],
    when(`* ${NAMED}`, 'peer'),
  )
  .never('demotes a paused master that was kept', ['self REPLICAOF']);

stage(render({ redisConfig: { appendonly: false, save: '900 1' } }).files, 'reconcile.sh', {
  before: WITH_DATA,
  sleeps: 0,
}).does(
  'keeps a former AOF until it has synced',
  ['file /data/appendonlydir'],
  when('self INFO', unlinked()),
);

stage(files, 'ready.sh', when('self INFO', replica())).unless('lets a rollout go on', ['exit 0'], {
  'the member is loading': when('self INFO', master({ loading: 1 })),
  'it has no link': when('self INFO', unlinked()),
  'it is held back': when('self INFO', follower()),
});

const SIGTERM = '. /etc/redis/library.sh; . /etc/redis/run-redis.sh; confirm_writes';

stage({ ...files, SIGTERM }, 'SIGTERM', when('self WAIT 2', '2')).unless(
  'in a forced deletion ends the writes, and then has Redis exit at once',
  [
    'self CONFIG SET min-replicas-to-write 99',
    'self WAIT 2 0',
    'self CONFIG SET shutdown-timeout 0',
  ],
  {
    'a replica lags': when('self WAIT 2', null),
    'the hook has ended': { before: 'touch /run/redis/shared/hook-ended' },
  },
);

const REPLACED = `mkdir sentinel; ${monitoring('peer')}`;
const hangs = (ping: string | null): Scene => ({
  replies: { 'self INFO': { first: null, after: 'sleep', later: master() }, 'self PING': ping },
});

const SWITCHED = {
  args: 'redis observer start self 6379 peer 6379',
  before: REPLACED,
  replies: { 'self INFO': master() },
} satisfies Scene;

stage(files, 'step-down.sh', SWITCHED)
  .does('holds back the old master first', [`self ${HOLD_BACK}`, 'self REPLICAOF'])
  .does('restores the minimum of replicas before it ends a pause', [
    'self REPLICAOF',
    'self CONFIG SET min-replicas-to-write 1',
    'self CLIENT UNPAUSE',
  ])
  .does(
    'demotes without a transaction above maxmemory',
    ['self EXEC', 'self REPLICAOF peer'],
    when('self EXEC', 'EXECABORT'),
  )
  .does('asks a silent Redis again', ['self REPLICAOF peer'], hangs('PONG'))
  .does('ends a master that hangs', [FUSE_BLOWN], hangs(null))
  .never('ends a master that answers again', [FUSE_BLOWN], hangs('PONG'))
  .never('ends a master that has exited', [FUSE_BLOWN], hangs(REFUSED))
  .never('ends a Redis that is only starting', [FUSE_BLOWN], {
    replies: { 'self INFO': { first: REFUSED, after: 'sleep', later: replica() } },
    stubs: 'FUSE_SECONDS=0; timeout() { [ "$1" != 0 ] && shift && "$@"; }',
  })
  .does('saves the new master', ['sentinel monitor redis peer '], {
    finally: 'cat sentinel/sentinel.conf',
  })
  .unless('demotes a master', ['self REPLICAOF peer'], {
    'it was elected again': { before: `mkdir sentinel; ${monitoring('self')}` },
    'it is a replica already': when('self INFO', replica()),
    'another member was the master': { args: 'redis observer start third 6379 peer 6379' },
  });

stage(files, 'step-down.sh', {
  ...SWITCHED,
  before: `${REPLACED}; touch /run/redis/shared/stopping`,
}).unless('stops listening first', ['self CONFIG SET bind', 'self CLIENT KILL'], {
  'its Redis keeps running': { before: REPLACED },
});

stage(files, 'step-down.sh', {
  replies: {
    'self INFO': master(),
    'self CONFIG GET': 'replica-announced\nno',
    [`* ${NAMED}`]: 'peer',
  },
}).unless("demotes a former master after Sentinel's start", ['self REPLICAOF'], {
  'it is still the master': when(`* ${NAMED}`, 'self'),
  'the Sentinels disagree': when(`third:26379 ${NAMED}`, 'self'),
  'it has just been promoted': when('self CONFIG GET', 'replica-announced\nyes'),
  'it is a replica': when('self INFO', replica()),
});

stage(files, 'choose-copy.sh', {
  replies: { ...MASTER_DOWN.replies, 'self INFO': unlinked(HELD_BACK), [`* ${NAMED}`]: 'peer' },
})
  .does('withdraws a copy that was not promoted', ['self EXEC', `self ${HOLD_BACK}`, 'exit 1'])
  .unless('offers a copy', ['self CONFIG SET replica-priority 1'], {
    'the master is up': MASTER_UP,
    'the Sentinels disagree': when(`third:26379 ${NAMED}`, 'third'),
    'it has no keys': when('self INFO', unlinked(EMPTY)),
  });

stage(files, 'status.sh', {
  replies: { 'peer INFO': null, '* INFO': unlinked(), [`* ${NAMED}`]: 'peer' },
})
  .does('warns of a copy that is down', ['WARNING*redis-2'], when('third INFO', null))
  .unless('recommends a copy', ['*choose-copy.sh'], {
    'the master runs': when('peer INFO', master()),
    'a copy is loading': when('third INFO', unlinked({ loading: 1 })),
    'no master is agreed on': when(`third:26379 ${NAMED}`, 'third'),
  });

// This Sentinel crashes, which ends the script.
const ONE_START = { stubs: 'server() { return 1; }', finally: 'cat sentinel/sentinel.conf' };

stage(files, 'sentinel.sh', ONE_START)
  .never("leaves the last run's mark that a pod is gone", ['file /run/redis/gone'], {
    before: 'touch /run/redis/gone',
  })
  .does('keeps its epoch', [`sentinel current-epoch ${NOW}`], {
    before: `mkdir sentinel; echo sentinel current-epoch ${NOW} > sentinel/sentinel.conf`,
  })
  .does(
    'asks the others before it guesses',
    ['sentinel monitor * peer '],
    when(`* ${NAMED}`, 'peer'),
  );

// Unlike ext4, XFS does not flush a file that replaces another, so a power cut leaves it empty.
stage(files, 'sentinel.sh', { stubs: `${TRACED_DISK}; server() { record server "$1"; false; }` })
  .does('flushes its state before that replaces the old one', [
    'sync /data/sentinel/sentinel.conf.new$',
    'mv /data/sentinel/sentinel.conf.new',
    'sync /data/sentinel$',
    `server ${SENTINEL_CONF}$`,
  ])
  .does('starts, and keeps the old state, if the flush fails', ['server /run/redis/', 'old$'], {
    ...when('sync', null),
    before: 'mkdir sentinel; echo old > sentinel/sentinel.conf',
    finally: 'cat sentinel/sentinel.conf',
  });

/** A volume of format 1 has Sentinel's whole file, and maybe a temporary copy. */
const FORMAT_1 = `mkdir sentinel
  printf '%s\\n' 'sentinel monitor redis peer 6379 2' 'sentinel auth-pass redis hunter2' \\
    'sentinel config-epoch redis 7' '# members self peer third' > sentinel/sentinel.conf
  cp sentinel/sentinel.conf sentinel/sentinel.conf.a1B2c3`;

const FIND_PASSWORD = { finally: 'grep -rl hunter2 /data /run/redis/shared' };

stage(files, 'sentinel.sh', { ...ONE_START, env: { REDISCLI_AUTH: 'hunter2' } })
  .does('gives Sentinel the password', [SENTINEL_CONF], FIND_PASSWORD)
  .never('saves the password', ['/data/'], FIND_PASSWORD)
  .never('leaves the password on a volume of format 1', ['/data/'], {
    ...FIND_PASSWORD,
    before: FORMAT_1,
  })
  .does(
    'keeps the master and its epoch from a volume of format 1',
    ['sentinel monitor * peer ', 'sentinel config-epoch * 7', '# members self peer third'],
    { before: FORMAT_1 },
  );

const saved = (address: string) => `mkdir sentinel
  printf '%s\\n' 'sentinel monitor redis ${address} 6379 2' 'sentinel config-epoch redis 7' \\
    '# members old0 old1 old2' > sentinel/sentinel.conf`;

// With the same epoch for different masters, all members wait: "too few Sentinels are up".
stage(files, 'sentinel.sh', {
  ...ONE_START,
  before: saved('old1'),
}).unless("keeps the master's epoch", ['sentinel config-epoch redis 7'], {
  'it cannot tell which member that was': { before: saved('older1') },
});

stage(files, 'sentinel.sh', {
  stubs: 'server() { command kill $$; command sleep 60; }', // SIGTERM arrives while Sentinel runs
})
  .does(
    'outlives a failover',
    ['* SENTINEL MASTER', 'sleep', 'exit 0'],
    when('* SENTINEL MASTER', 'flags\nmaster,failover_in_progress'),
  )
  .does(
    'asks a silent Sentinel again before it exits',
    ['* SENTINEL MASTER', 'sleep', 'exit 0'],
    when('* SENTINEL MASTER', null),
  );

stage(files, 'valkey.sh', {
  stubs: `${TRACED_KILL}; now() { echo "$ORDINAL"; }`,
  replies: {
    '* SENTINEL SENTINELS': 'flags\nsentinel,master_down',
    '* SENTINEL MASTER': 'flags\nmaster',
  },
  sleeps: 1,
}).unless('restarts Sentinel', ['kill 7'], {
  'it has no stale vote': when('* SENTINEL SENTINELS', 'flags\nsentinel'),
  'the master is down': MASTER_DOWN,
});

stage(render({ tls: Tls.fromSecret('redis-tls') }).files, 'tls.sh', {
  stubs: `${TRACED_KILL}; CLI_OPTIONS=''`,
  // The certificate changes with the clock.
  before: 'mkdir /run/tls; cd /run/tls; touch ca.crt tls.key; ln -s /run/sleeps tls.crt',
  replies: { '* PING': 'PONG' },
  sleeps: 2,
})
  .unless('restarts Sentinel', ['kill 7'], {
    'the key does not fit': when('* PING', 'Invalid private key'),
    'a member has the old CA': when('peer PING', 'SSL_connect failed: certificate verify failed'),
  })
  .does('restarts Sentinel while a member is down', ['kill 7'], when('peer PING', null));

stage(render({ tls: Tls.fromSecret('redis-tls') }).files, 'reload-tls.sh', {
  // The Secret changes again just after the server has read it.
  stubs: 'redis() { echo OK; echo later > /run/tls/tls.key; }',
  before: 'mkdir /run/tls; cd /run/tls; touch ca.crt tls.crt; echo loaded > tls.key',
  finally: 'echo "key $(cat /run/redis/tls/tls.key)"',
  sleeps: 1,
}).does('keeps the key that the server has loaded', ['key loaded']);

stage(files, 'renew-links.sh', {
  sleeps: 1,
  replies: {
    '* CLIENT LIST': 'id=7 addr=peer:1 name=sentinel-0123abcd-cmd age=5',
    '* CLIENT KILL': '1',
    'self INFO': replica(),
  },
}).unless("closes a Sentinel's link", ['self CLIENT KILL ID 7'], {
  'this replica has just lost its master': when('self INFO', unlinked()),
  'Redis is silent': when('self INFO', null),
});
