import { render } from '../../support';
import {
  type Fields,
  master,
  replica,
  type Scene,
  stage,
  unlinked,
  when,
} from '../../support/stage';
import {
  entries,
  heard,
  monitoring,
  REFUSED,
  seen,
  TRACED_KILL,
  withStubs,
} from '../../support/stage/sentinel';

// When watch.sh takes the master's pod for gone, and when it pauses a master that is cut off.
// support/stage/ explains the notation.

const { files } = render({ masterName: 'redis' });
const patient = render({ masterName: 'redis', failover: { downAfter: '5s' } }).files;

const PEERS = '* SENTINEL SENTINELS';
const KNOCK = 'peer* connect';
const SHORT_WAIT = 'self:26379 SENTINEL SET redis down-after-milliseconds 200$';
const USUAL_WAIT = 'self:26379 SENTINEL SET redis down-after-milliseconds 4000$';
const SILENT = { ping: 100 };

const DEAD_NODE = {
  before: monitoring('peer'),
  // Each connection attempt takes time too.
  stubs: `uptime_ms() { echo $((100 * $(grep -cE '^sleep|connect$' /run/trace))); }`,
  replies: {
    [PEERS]: entries(heard('peer', SILENT), heard('third')),
    [KNOCK]: null,
    'self INFO': replica({ master_host: 'peer' }),
    '* SENTINEL MASTER': seen('peer'),
  },
  sleeps: 1,
} satisfies Scene;

const JUST_CLOSED = when('self INFO', unlinked({ master_host: 'peer' }));

stage(files, 'watch.sh', DEAD_NODE)
  .does('has Sentinel read priorities every second', ['* SENTINEL DEBUG info-period 1000 '])
  .unless("hastens the election if the master's pod is gone", [SHORT_WAIT], {
    'only its Sentinel accepts none': when('peer connect', 'OK'),
    'only its Redis accepts none': when('peer:26379 connect', 'OK'),
    'its Sentinel answers': when(PEERS, entries(heard('peer'), heard('third'))),
    "it is a replica's pod": { before: monitoring('third') },
  })
  .never(
    'hastens the election after a blip',
    [SHORT_WAIT],
    when(KNOCK, { first: null, after: 'self INFO', later: 'OK' }),
  )
  .never(
    'hastens the election if only the longest attempt connects, as on a starved node',
    [SHORT_WAIT],
    withStubs(DEAD_NODE, 'timeout() { case $1 in 0.???) ;; *) shift; "$@" ;; esac; }'),
  )
  .never('hastens the election for a busy master', [SHORT_WAIT], when(KNOCK, 'OK'))
  .does(
    'takes a pod for gone whose Service rejects connections',
    [SHORT_WAIT],
    when(KNOCK, REFUSED),
  )
  .does('tells fence.sh that the pod is gone', ['file /run/redis/gone'])
  .does("keeps Sentinel's links open during the short wait", [
    '* SENTINEL DEBUG min-link-reconnect-period 86400000 election-timeout 400',
    SHORT_WAIT,
  ])
  .does(
    'restores the wait when the pod is back',
    [SHORT_WAIT, USUAL_WAIT],
    when(KNOCK, { first: null, after: 'sleep', later: 'OK' }),
  )
  .does(
    'restores the wait when the master is replaced',
    [SHORT_WAIT, USUAL_WAIT],
    withStubs(DEAD_NODE, 'named_master() { is_traced sleep && echo third || echo peer; }'),
  )
  .does('restores the wait if no election succeeds', [SHORT_WAIT, SHORT_WAIT, USUAL_WAIT], {
    sleeps: 20,
  })
  .never('starts over for a master that it has given up on', [SHORT_WAIT, USUAL_WAIT, SHORT_WAIT], {
    sleeps: 20,
  })
  .never('shortens the wait again during a failover', [SHORT_WAIT, SHORT_WAIT], {
    ...when('* SENTINEL MASTER', seen('peer', { flags: 'master,failover_in_progress' })),
    sleeps: 8,
  })
  .never('leaves the mark of its last run', ['file /run/redis/gone'], {
    before: `${monitoring('third')}; touch /run/redis/gone`,
  });

stage(patient, 'watch.sh', DEAD_NODE)
  .never('with a longer downAfter hastens the election for a silent node', [SHORT_WAIT])
  .does('with a longer downAfter hastens it if the master has exited', [SHORT_WAIT], JUST_CLOSED);

const LEASE = 'self CLIENT PAUSE 500 WRITE';

const alone = (changes: Fields = {}) =>
  master({
    min_slaves_good_slaves: 2,
    slave0: 'ip=peer,port=6379,state=online,offset=100,lag=0',
    ...changes,
  });

const CUT_OFF = {
  before: monitoring('self'),
  // The CLI that renews the pause runs in the background.
  stubs: `${TRACED_KILL}; exec 6> /run/jobs; flock 6`,
  finally: 'flock /run/jobs true',
  replies: {
    [PEERS]: entries(heard('peer', SILENT), heard('third', SILENT)),
    'self INFO': alone(),
    'self WAIT 1': '0',
  },
  sleeps: 1,
} satisfies Scene;

const ENDS: Record<string, Fields> = {
  'a replica has confirmed it': { slave0: 'ip=peer,port=6379,state=online,offset=101,lag=0' },
  'min-replicas-to-write has taken over': { min_slaves_good_slaves: 0 },
  'it has become a replica': { role: 'slave' },
};

stage(files, 'watch.sh', CUT_OFF)
  .unless('pauses a master that is cut off', [LEASE], {
    'it hears a majority': when(PEERS, entries(heard('peer', SILENT), heard('third'))),
    'only the Sentinels are silent, and a replica confirms': when('self WAIT 1', '1'),
    'it is too busy to ask the replicas': when('self WAIT 1', null),
    'it rejects writes already': when('self INFO', alone({ min_slaves_good_slaves: 0 })),
    'it needs no replicas': when('self INFO', alone({ min_slaves_good_slaves: undefined })),
    'it is a replica': when('self INFO', replica()),
  })
  .never('stops renewing the pause while it is alone', ['kill'], { sleeps: 3 });

for (const [reason, fields] of Object.entries(ENDS)) {
  const scene = when('self INFO', { first: alone(), after: 'sleep', later: alone(fields) });
  stage(files, 'watch.sh', CUT_OFF)
    .does(`lets the pause run out once ${reason}`, ['sleep', 'kill'], scene)
    .never(`ends the pause, which may be a failover's, once ${reason}`, ['* UNPAUSE'], scene);
}
