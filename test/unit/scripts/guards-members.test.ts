import { Engine } from '../../../lib';
import { textFile } from '../../../lib/core';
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

// What the scripts of a Sentinel release's members refuse to do. support/stage/ explains the notation.

const { files } = render({ engine: Engine.valkey('9.1') });

const NAMED = 'SENTINEL GET-MASTER-ADDR';
const HOLD_BACK = 'CONFIG SET replica-priority 0 replica-announced no';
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
  .does('marks the volume, so that one server refuses it', ['file /data/had-members'])
  .does('forgets that the replicas had caught up at its last stop', ['forgotten'], {
    before: 'touch caught-up',
    finally: '[ -e /data/caught-up ] || echo forgotten',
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

/** As in a pod that is not new. Otherwise the wait before the closing would end these scenes. */
const LINKS_RENEWED = 'touch /run/redis/links-renewed';

stage(files, 'reconcile.sh', {
  stubs: LINKS_RENEWED,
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
    'it is stopping': { before: 'touch /run/redis/stopping' },
  })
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

stage(render({ redisConfig: { appendonly: false, save: '900 1' } }).files, 'reconcile.sh', {
  before: WITH_DATA,
  stubs: LINKS_RENEWED,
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

const lagging = replica({ slave_repl_offset: 99 });

// Sentinel promotes the replica here. guards-shortcut.test.ts has the other way.
stage(files, 'stop-redis.sh', {
  before: 'touch /run/redis/redis.conf',
  stubs: 'SHORTCUT=no',
  replies: { 'self ROLE': 'master\n100', 'self INFO': master(), '* INFO': replica() },
})
  .unless('spares failover.sh the comparison of offsets', ['file /data/caught-up'], {
    'a replica lags': when('peer INFO', lagging),
  })
  .does('keeps reconcile.sh from releasing it', ['file /run/redis/stopping'])
  .does(
    'lets Sentinel see a replica held back',
    [`self ${HOLD_BACK}`, NOTICE],
    when('self INFO', replica()),
  )
  .does(
    'hands over if it was promoted meanwhile',
    ['self CLIENT PAUSE'],
    when('self INFO', { first: replica(), after: NOTICE, later: master() }),
  )
  .does(
    'repeats a pause that timed out',
    ['self CLIENT PAUSE', 'self CLIENT PAUSE'],
    when('self CLIENT PAUSE', null),
  )
  .does(
    'rejects writes before it ends the pause',
    ['self CONFIG SET min-replicas-to-write 99', 'self CLIENT UNPAUSE'],
    when('peer INFO', lagging),
  )
  .does('holds back a lagging replica', [`peer ${HOLD_BACK}`, NOTICE], when('peer INFO', lagging))
  .does(
    "holds back another master's replica",
    [`peer ${HOLD_BACK}`],
    when('peer INFO', replica({ master_host: 'third' })),
  )
  .does(
    'holds back all if its disk alone has the last write',
    [`peer ${HOLD_BACK}`],
    when('self ROLE', { first: 'master\n100', after: 'self CLIENT PAUSE', later: 'master\n101' }),
  )
  .does('reads the last offset again if it has stalled', [`peer ${HOLD_BACK}`], {
    replies: {
      'self ROLE': null,
      'self INFO': {
        first: master(),
        after: 'self CLIENT PAUSE',
        later: master({ master_repl_offset: 101 }),
      },
    },
  })
  .does(
    'repeats a pause that was refused',
    ['self CLIENT PAUSE', 'self CLIENT PAUSE'],
    when('self CLIENT PAUSE', 'BUSY'),
  );

stage({ ...files, SIGTERM: '. /etc/redis/library.sh; confirm_writes' }, 'SIGTERM', {
  replies: { 'self WAIT 2': '2' },
}).unless('in a forced deletion spares the comparison of offsets', ['file /data/caught-up'], {
  'a replica lags': when('self WAIT 2', null),
  'it is a replica': when('self WAIT 2', 'ERR WAIT cannot be used with replica instances'),
  'it still takes writes': when('self CONFIG SET min-replicas', 'BUSY'),
});

const seen = (host: string, age: number, runId = 'abc') =>
  `ip\n${host}\nrunid\n${runId}\nlast-ok-ping-reply\n${age}`;

const linked = (status: string, flags = 'slave') =>
  `flags\n${flags}\nmaster-link-status\n${status}\nmaster-host\nself`;
const REPLICAS = 'self:26379 SENTINEL REPLICAS';
const ORDER = '* SENTINEL FAILOVER';

const EXITED = {
  before: 'mkdir sentinel; touch sentinel/sentinel.conf',
  replies: {
    '* SENTINEL MASTER': seen('self', 10),
    '* SENTINEL SENTINELS': 'last-hello-message\n10',
    [REPLICAS]: `${linked('err')}\n${linked('ok', 's_down,slave')}`,
  },
  sleeps: 2,
} satisfies Scene;

const SLOW_CHECKS = {
  ...EXITED,
  replies: { ...EXITED.replies, '* SENTINEL MASTER': seen('self', 4500) },
};

stage(render({ failover: { downAfter: '10s' } }).files, 'failover.sh', SLOW_CHECKS).unless(
  'with a longer downAfter orders a failover after slow checks',
  [ORDER],
  {
    'an election may be near': when('* SENTINEL MASTER', seen('self', 5000)),
    'Redis has never answered its new Sentinel': when('* SENTINEL MASTER', seen('self', 4500, '')),
  },
);

stage(files, 'failover.sh', EXITED)
  .unless(
    'has Sentinel read the final offsets first',
    ['*info-period 50 ', REPLICAS, '*info-period 1000 ', '* SENTINEL MASTER', ORDER],
    {
      'they are known to be equal': {
        before: 'mkdir sentinel; touch sentinel/sentinel.conf caught-up',
      },
    },
  )
  .does('gives up on a replica that stalls', ['*lacks the final offset', ORDER], {
    ...when(REPLICAS, linked('ok')),
    sleeps: 5,
  })
  .unless('orders without more waiting', [ORDER], {
    'a replica has not seen the end of its link': when(REPLICAS, linked('ok')),
    'Sentinel has not answered': when(REPLICAS, null),
  })
  .does(
    'logs why it gives no order',
    ['*leaving the failover to an election: the last reply'],
    when('* SENTINEL MASTER', seen('self', 4000)),
  )
  .does('has Sentinel read priorities every second', ['* SENTINEL DEBUG info-period 1000 '])
  .unless('orders a failover', [ORDER], {
    'another member is the master': when('* SENTINEL MASTER', seen('peer', 10)),
    'an election may have begun': when('* SENTINEL MASTER', seen('self', 4000)),
    'its Sentinel is cut off': when('* SENTINEL SENTINELS', 'last-hello-message\n4000'),
    'its Sentinel has just started': { sleeps: 0 },
    'it cannot wait for the lock of Redis': { stubs: 'flock() { ! has "$*" "$REDIS_LOCK"; }' },
  });

stage(files, 'step-down.sh', {
  args: 'redis observer start self 6379 peer 6379',
  replies: { 'self CONFIG GET': 'period\n1000000', 'self INFO': master(), [`* ${NAMED}`]: 'peer' },
})
  .does('holds back the old master first', [`self ${HOLD_BACK}`, 'self REPLICAOF'])
  .does(
    'asks a silent Sentinel again',
    ['self REPLICAOF peer'],
    when(`* ${NAMED}`, { first: null, after: 'sleep', later: 'peer' }),
  )
  .unless('stops listening first', ['self CONFIG SET bind', 'self CLIENT KILL'], {
    'its Redis keeps running': when('self CONFIG GET', 'period\n10'),
  })
  .unless('demotes a master', ['self REPLICAOF peer'], {
    'it was elected again': when(`* ${NAMED}`, 'self'),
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
  .does('flushes its file before that replaces the old one', [
    'sync /data/sentinel/sentinel.conf.new$',
    'mv /data/sentinel/sentinel.conf.new',
    'server /data/sentinel/sentinel.conf$',
  ])
  .does('starts, and keeps the old file, if the flush fails', ['server /run/redis/', 'old$'], {
    ...when('sync', null),
    before: 'mkdir sentinel; echo old > sentinel/sentinel.conf',
    finally: 'cat sentinel/sentinel.conf',
  });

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

const TRACED_KILL = 'set -- 7; kill() { record kill "$@"; }';

/** What the CLI prints for these events of Sentinel, which all concern the master "peer". */
function events(...names: string[]): string {
  const details = (name: string) => (name.endsWith('slave') ? 'slave third' : 'master redis peer');
  return names.map((name) => `message\n${name}\n${details(name)} 6379`).join('\n');
}

const FENCE = {
  stubs: TRACED_KILL,
  replies: {
    'self* SUBSCRIBE': events('+elected-leader', '+selected-slave'),
    'peer ROLE': 'master\n100\nthird\n6379\n90',
    '* INFO': replica(),
  },
};
const IS_DOWN = when('self* SUBSCRIBE', events('+sdown', '+elected-leader', '+selected-slave'));

stage(files, 'fence.sh', { ...FENCE, sleeps: 20 })
  .does('lets Sentinel go on when a replica has all writes', [
    'kill -STOP 7',
    'peer CLIENT PAUSE',
    'third INFO',
    'kill -CONT 7',
  ])
  .does(
    'cancels if a replica lags',
    ['kill 7'],
    when('third INFO', replica({ slave_repl_offset: 9 })),
  )
  .does('cancels if the master is silent', ['kill 7'], when('peer CLIENT PAUSE', null));

stage(files, 'fence.sh', { ...FENCE, sleeps: 0 }).unless('suspends Sentinel', ['kill -STOP 7'], {
  'the master is outside the release': { env: { MEMBERS: 'self second third' } },
  'failover.sh gave the order': {
    env: { MEMBERS: 'peer second third' },
    before: 'touch /run/redis/ordered',
  },
});

stage(files, 'fence.sh', {
  ...FENCE,
  replies: { ...FENCE.replies, ...IS_DOWN.replies, 'peer PING': 'BUSY', 'peer CLIENT PAUSE': null },
  sleeps: 0,
}).unless('cancels for a master that is down, and answered just now', ['kill 7'], {
  'it has been silent all along': when('peer PING', null),
});

const BUSY = {
  ...FENCE,
  replies: {
    ...FENCE.replies,
    ...IS_DOWN.replies,
    'peer PING': 'BUSY',
    'peer CLIENT PAUSE': 'BUSY',
  },
  sleeps: 0,
};

stage(files, 'fence.sh', BUSY)
  .does('cancels if a shutdown gets no answer', ['kill 7'], when('peer SHUTDOWN', null))
  .does(
    'waits for the replicas if the script has just ended',
    ['peer SHUTDOWN', 'third INFO', 'kill -CONT 7'],
    {
      replies: {
        'peer SHUTDOWN': 'ERR',
        'peer CLIENT PAUSE': { first: 'BUSY', after: 'peer SHUTDOWN', later: 'OK' },
      },
    },
  )
  .unless('shuts down a master', ['peer SHUTDOWN NOSAVE'], {
    'its script has ended': when('peer CLIENT PAUSE', 'OK'),
    'no replica can be promoted': when('self* SUBSCRIBE', events('+sdown', '+elected-leader')),
  });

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

stage({ ...files, 'tls.sh': textFile('sentinel/scripts', 'tls.sh') }, 'tls.sh', {
  stubs: TRACED_KILL,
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

stage(files, 'reconcile.sh', {
  // The wait before the closing passes at once. Any other ends the script, after the closing.
  stubs: 'RENEW_LINKS_SECONDS=0; sleep() { [ "$1" = 0 ] || { wait; exit; }; }',
  replies: {
    '* CLIENT LIST': 'id=7 addr=peer:1 name=sentinel-0123abcd-cmd age=5',
    '* CLIENT KILL': '1',
    'self INFO': replica(),
  },
}).unless("closes a Sentinel's link", ['self CLIENT KILL ID 7'], {
  'this replica has just lost its master': when('self INFO', unlinked()),
  'Redis is silent': when('self INFO', null),
});
