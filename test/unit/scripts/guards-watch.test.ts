import { render } from '../../support';
import { replica, type Scene, stage, unlinked, when } from '../../support/stage';
import {
  entries,
  heard,
  monitoring,
  REFUSED,
  TRACED_NOTIFY,
  withStubs,
} from '../../support/stage/sentinel';

// When watch.sh takes the master's pod for gone. support/stage/ explains the notation.

const { files } = render({ masterName: 'redis' });
const patient = render({ masterName: 'redis', failover: { downAfter: '5s' } }).files;

const PEERS = '* SENTINEL SENTINELS';
const KNOCK = 'peer* connect';
const SHORT_WAIT = 'notify gone peer';
const USUAL_WAIT = 'notify usual';
const SILENT = { ping: 100 };

const DEAD_NODE = {
  before: monitoring('peer'),
  // Each connection attempt takes time too.
  stubs: `uptime_ms() { echo $((100 * $(grep -cE '^sleep|connect$' /run/trace))); }
    ${TRACED_NOTIFY}`,
  replies: {
    [PEERS]: entries(heard('peer', SILENT), heard('third')),
    [KNOCK]: null,
    'self INFO': replica({ master_host: 'peer' }),
  },
  sleeps: 1,
} satisfies Scene;

const JUST_CLOSED = when('self INFO', unlinked({ master_host: 'peer' }));

stage(files, 'watch.sh', DEAD_NODE)
  .unless("hastens the election if the master's pod is gone", [SHORT_WAIT], {
    'only its Sentinel accepts none': when('peer connect', 'OK'),
    'only its Redis accepts none': when('peer:26379 connect', 'OK'),
    'its Sentinel answers': when(PEERS, entries(heard('peer'), heard('third'))),
    'its Sentinel has been silent for long, and so may not have paused it': when(
      PEERS,
      entries(heard('peer', { ping: 4000 }), heard('third')),
    ),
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
  .never(
    'hastens the election while writes still arrive',
    [SHORT_WAIT],
    withStubs(DEAD_NODE, 'local_info() { echo "slave_repl_offset:$(uptime_ms)"; }'),
  )
  .never('hastens the election for a busy master', [SHORT_WAIT], when(KNOCK, 'OK'))
  .does(
    'takes a pod for gone whose Service rejects connections',
    [SHORT_WAIT],
    when(KNOCK, REFUSED),
  )
  .does('tells fence.sh that the pod is gone', ['file /run/redis/gone'])
  .does(
    'restores the wait when the pod answers on an open connection',
    [SHORT_WAIT, USUAL_WAIT],
    when(PEERS, { first: DEAD_NODE.replies[PEERS], after: SHORT_WAIT, later: heard('peer') }),
  )
  .never(
    "restores the wait because this pod's Sentinel is slow",
    [USUAL_WAIT],
    when(PEERS, { first: DEAD_NODE.replies[PEERS], after: SHORT_WAIT, later: null }),
  )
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
  .does('restores the wait if no election succeeds', [SHORT_WAIT, USUAL_WAIT], { sleeps: 20 });

stage(patient, 'watch.sh', DEAD_NODE)
  .never('with a longer downAfter hastens the election for a silent node', [SHORT_WAIT])
  .does('with a longer downAfter hastens it if the master has exited', [SHORT_WAIT], JUST_CLOSED);
