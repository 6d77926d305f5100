import { render } from '../../support';
import { HELD_BACK, master, replica, type Scene, stage, unlinked, when } from '../../support/stage';
import {
  events,
  FUSE_BLOWN,
  HELLO,
  HOLD_BACK,
  listed,
  monitoring,
  PROMOTE,
  PROMOTION,
  REFUSED,
  seen,
  TRACED_KILL,
} from '../../support/stage/sentinel';

// What fence.sh does in a failover that Sentinel leads. Mostly, the master is "peer" and Sentinel
// chooses "third". support/stage/ explains the notation.

const { files } = render({ masterName: 'redis' });

const SUSPEND = 'kill -STOP 7';
const RESUME = 'kill -CONT 7';
const CANCEL = 'kill -KILL 7';
const PAUSE = 'peer CLIENT PAUSE';
const CLAIM = 'peer PUBLISH __scripts__ failover';
const GUARD_OFF = 'peer CONFIG SET *min-replicas-to-write 0';
const ANNOUNCE = `*:26379 ${HELLO} *,8,redis,third,6379,8$`;
const GONE = `${monitoring('peer')}; touch /run/redis/gone`;

const DOWN = '+odown master redis peer 6379';
const UP = '-odown master redis peer 6379';
const START = ['+new-epoch 8', '+try-failover master redis peer 6379'];
const VOTE = '+vote-for-leader abc 8';
const chooses = (host: string, port = 6379) => `+selected-slave slave name ${host} ${port}`;

function changed(base: Scene, changes: Scene): Scene {
  return {
    ...base,
    ...changes,
    replies: { ...changes.replies, ...base.replies, ...changes.replies },
  };
}

// The script ends after the last event, and the trace when its background jobs have ended too.
const JOBS = `${TRACED_KILL}; BUSY_SECONDS=forever; exec 6> /run/jobs; flock 6`;

const ORDER = {
  before: monitoring('peer'),
  // No deadline comes.
  stubs: `${JOBS}; seconds() { echo forever; }`,
  finally: 'flock /run/jobs true',
  replies: {
    ...events(...START, chooses('third')).replies,
    'peer ROLE': 'master\n100',
    '* INFO': replica({ master_host: 'peer' }),
    [`* ${HELLO}`]: '1',
    '* SENTINEL MASTER': seen('third'),
    ...PROMOTION,
  },
  sleeps: 20,
} satisfies Scene;

const lagging = replica({ master_host: 'peer', slave_repl_offset: 99 });
const IS_BUSY = { replies: { [PAUSE]: 'BUSY', 'peer ROLE': 'BUSY' } };

/** The evidence that an order could lose writes, or leave the release without its master. */
const AT_RISK: Record<string, Scene> = {
  'another failover has claimed the writes': when(CLAIM, null),
  'the master is silent': when(PAUSE, null),
  'the master falls silent after the claim': when(PAUSE, {
    first: 'OK',
    after: RESUME,
    later: null,
  }),
  'the master runs a script': IS_BUSY,
  'the choice lacks writes': when('third INFO', lagging),
  'the choice is silent': when('third INFO', null),
  'the choice is held back': when('third INFO', replica({ master_host: 'peer', ...HELD_BACK })),
  'the choice is not a member': {
    replies: {
      ...events(...START, chooses('stranger')).replies,
      'stranger INFO': replica({ master_host: 'peer', slave_priority: 100 }),
    },
  },
  "the choice is at a member's address, on another port": events(...START, chooses('third', 6380)),
};

const NO_RISK: Record<string, Scene> = {
  'all is well': {},
  'another replica lags': when('self INFO', lagging),
  'the choice catches up': when('third INFO', {
    first: lagging,
    after: 'sleep',
    later: replica({ master_host: 'peer' }),
  }),
  'the master has exited': when('peer ', REFUSED),
  'the master is a replica': when('peer ROLE', 'slave'),
  'Sentinel has promoted its choice, with all writes': when(
    'third INFO',
    master({ connected_slaves: 0, second_repl_offset: 101 }),
  ),
  'the choice is a member that this pod does not know yet': {
    replies: { ...events(...START, chooses('unit4')).replies, '* SENTINEL MASTER': seen('unit4') },
  },
};

// The other replica's state is not asked for, so it is part of the base here.
for (const [state, scene] of Object.entries(NO_RISK))
  stage(files, 'fence.sh', changed(ORDER, scene))
    .does(`promotes if ${state}`, [SUSPEND, `* ${PROMOTE}`, RESUME])
    .never(`cancels if ${state}`, [CANCEL]);

for (const [risk, scene] of Object.entries(AT_RISK))
  stage(files, 'fence.sh', ORDER)
    .does(`cancels if ${risk}`, [SUSPEND, CANCEL], scene)
    .never(`lets Sentinel save its choice if ${risk}`, [CANCEL, RESUME], scene)
    .never(`promotes if ${risk}`, [`* ${PROMOTE}`], scene);

stage(files, 'fence.sh', ORDER)
  .does('allows orders once it listens', ['self:26379 ACL SETUSER * .sentinel.failover'], {
    replies: { 'self:26379 SUBSCRIBE': 'subscribe\n+selected-slave\n9' },
  })
  .does(
    "claims the writes at an order's first event",
    [SUSPEND, 'peer MULTI', CLAIM, PAUSE, 'peer EXEC', RESUME],
    events(...START),
  )
  .does('promotes, gathers the replicas, announces, and then demotes', [
    PAUSE,
    'third INFO',
    `third ${PROMOTE}`,
    'third WAIT 1 ',
    ANNOUNCE,
    `peer ${HOLD_BACK}`,
    'peer CLIENT KILL TYPE normal',
    'peer REPLICAOF third',
    'peer CONFIG SET min-replicas-to-write 1',
    'peer CLIENT UNPAUSE',
  ])
  .does('points the other replica at the new master', ['self REPLICAOF third 6379'])
  .unless('lets paused clients wait without replicas', [`${PAUSE} 86400000`, GUARD_OFF], {
    'the promotion failed': when('third EXEC', null),
  })
  .never(
    'lifts the minimum of replicas in a pause that ends',
    [GUARD_OFF],
    when('third EXEC', null),
  )
  .does(
    'keeps the writes paused if it leaves the promotion to Sentinel',
    ['third EXEC', `${PAUSE} 7000`, RESUME],
    when('third EXEC', null),
  )
  .unless('demotes the master', ['peer REPLICAOF third'], {
    'too few Sentinels have switched': when('* SENTINEL MASTER', seen('peer')),
  })
  .does(
    "restores the master's PINGs when it cancels",
    ['peer CONFIG SET repl-ping-replica-period 5$', CANCEL],
    when('third INFO', lagging),
  )
  .does(
    'ends its pause on a master that is a replica',
    [PAUSE, 'peer CLIENT UNPAUSE'],
    when('peer ROLE', 'slave'),
  )
  .does(
    'keeps Sentinel from choosing a stranger again',
    ['stranger CONFIG SET replica-priority 0', CANCEL],
    AT_RISK['the choice is not a member'],
  )
  .does(
    'cancels if it is late, and the promoted replica lacks writes',
    [CANCEL],
    when('third INFO', master({ connected_slaves: 0, second_repl_offset: 100 })),
  );

const LATE = { before: monitoring('third') };

stage(files, 'fence.sh', changed(ORDER, when('third INFO', lagging)))
  .never('cancels once Sentinel names the new master', [CANCEL], LATE)
  .does('resumes a Sentinel that names the new master', [RESUME, SUSPEND, RESUME], LATE);

const orphan = (offset: number) => unlinked({ master_host: 'peer', slave_repl_offset: offset });

const ELECTION = changed(ORDER, {
  replies: {
    ...events(DOWN, ...START, chooses('third')).replies,
    [PAUSE]: null,
    '* INFO': orphan(100),
  },
});

const asOwn = (event: string) => event.replace('peer', 'self');

const ANSWERS_AGAIN = { replies: { [PAUSE]: 'OK', 'third INFO': lagging } };
const BACK = changed(events(DOWN, ...START, UP, chooses('third')), when('peer PING', 'PONG'));

/** The clock stands still, and the function outlasts the deadline. */
const hanging = (name: string): Scene => ({
  stubs: `${JOBS}; uptime_ms() { echo 0; }
    ${name}() { command sleep 2; record the step ends; }`,
});

stage(files, 'fence.sh', ELECTION)
  .unless('replaces a silent master in an election', [`third ${PROMOTE}`, ANNOUNCE], {
    'the choice is silent': when('third INFO', null),
    'another replica has more data': when('self INFO', orphan(101)),
  })
  .never('cancels an election for a silent master', [CANCEL])
  .does('passes over a former master', [`third ${PROMOTE}`], when('self INFO', master()))
  .never(
    'overrules a silent choice, which may have the most data',
    [`* ${PROMOTE}`],
    when('third INFO', null),
  )
  .never('waits for a master whose pod is gone', [PAUSE], { before: GONE })
  .does(
    'cancels if the choice was held back after Sentinel last asked it',
    [CANCEL],
    when('third INFO', replica({ master_host: 'peer', ...HELD_BACK })),
  )
  .does('cancels if the master answers again, and has more writes', [CANCEL], ANSWERS_AGAIN)
  .does('cancels if the master stays in its script', [PAUSE, 'sleep', PAUSE, CANCEL], IS_BUSY)
  .does('goes on if its own pod has ended a busy master', [`third ${PROMOTE}`], {
    replies: {
      [PAUSE]: { first: 'BUSY', after: 'sleep', later: REFUSED },
      'peer ROLE': { first: 'BUSY', after: 'sleep', later: REFUSED },
    },
  })
  .does('keeps a master that answers again', [CANCEL], BACK)
  .never('pauses a master that answers again', [PAUSE], BACK)
  .does(
    'cancels if only its own connection to the master fails',
    [CANCEL],
    changed(BACK, when('peer PING', null)),
  )
  .does(
    'goes on if the master has exited, although its pod is back',
    [`third ${PROMOTE}`],
    changed(BACK, { replies: { 'peer PING': REFUSED, [PAUSE]: REFUSED, 'peer ROLE': REFUSED } }),
  )
  .does("goes on if the pod is gone, although Sentinel's wait is restored", [`third ${PROMOTE}`], {
    ...BACK,
    before: GONE,
  })
  .does('cancels at its deadline', ['sleep 2.900', CANCEL, 'the step ends'], hanging('redis_info'))
  .does('resumes Sentinel at its deadline in a promotion', [RESUME, 'the step ends'], {
    ...hanging('send'),
    before: GONE,
  })
  .does(
    'takes a failover for an order once the master is up again',
    [CANCEL],
    events(DOWN, UP, ...START, chooses('third')),
  )
  .does('cancels an order if this pod alone has lost the master', [CANCEL], {
    ...events('+sdown master redis peer 6379', ...START, chooses('third')),
    before: GONE,
  });

stage(files, 'fence.sh', {
  ...changed(ELECTION, events(...[DOWN, ...START].map(asOwn), chooses('third'))),
  before: monitoring('self'),
}).does(
  'ends its own master before the promotion, although it has suspended Sentinel',
  [SUSPEND, FUSE_BLOWN],
  when('self PING', null),
);

const BETTER: Record<string, Scene> = {
  'has more data': when('self INFO', orphan(101)),
  'acts as the master already': {
    replies: { 'self INFO': master(), 'third INFO': replica({ master_host: 'self' }) },
  },
  "is the master's master, as after Redis's own FAILOVER": {
    replies: { 'self INFO': master(), [PAUSE]: 'OK', 'peer ROLE': 'slave' },
  },
};

for (const [reason, scene] of Object.entries(BETTER))
  stage(files, 'fence.sh', changed(ELECTION, when('* SENTINEL MASTER', seen('self'))))
    .does(`promotes a member that ${reason}, and cancels`, [`self ${PROMOTE}`, CANCEL], scene)
    .does(
      `announces a member that ${reason}`,
      ['self WAIT 1 ', `third:26379 ${HELLO} *,8,redis,self,6379,8$`],
      scene,
    );

stage(files, 'fence.sh', {
  ...changed(ORDER, events(VOTE)),
  before: monitoring('self'),
  replies: {
    ...events(VOTE).replies,
    '* SENTINEL MASTER': seen('self', { silence: 4000 }),
    '* SENTINEL REPLICAS': listed(),
    'self PING': null,
  },
})
  .does('ends its own master in a script', [FUSE_BLOWN], when('self PING', 'BUSY in a script'))
  .unless('ends its own master that hangs in an election', [FUSE_BLOWN], {
    'it answers again': when('self PING', 'PONG'),
    'it has exited': when('self PING', REFUSED),
    'it has handed over, and saves its data': {
      before: `${monitoring('self')}; touch /run/redis/shared/hook-ended`,
    },
    'it answered Sentinel just now': when('* SENTINEL MASTER', seen('self')),
    'it is a replica': { before: monitoring('peer') },
    'Sentinel has switched meanwhile': when('* SENTINEL MASTER', seen('peer', { silence: 4000 })),
    'all replicas are held back': when('* SENTINEL REPLICAS', listed({ priority: 0 })),
    'all replicas are down': when('* SENTINEL REPLICAS', listed({ flags: 's_down,slave' })),
  });
