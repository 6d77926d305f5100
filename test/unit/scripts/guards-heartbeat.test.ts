import { render } from '../../support';
import { master, type Scene, stage, when } from '../../support/stage';
import { entries, heard } from '../../support/stage/sentinel';

// When heartbeat.sh pauses a master. support/stage/ explains the notation.

const { files } = render({ masterName: 'redis' });

const LEASE = 'self CLIENT PAUSE 500 WRITE';
const WAIT = 'self WAIT 1';
const KNOCK = '* connect';
const PEERS = '* SENTINEL SENTINELS';
const OUR_REDIS = '* SENTINEL MASTER';
const PAUSED = 'self CLIENT PAUSE';

const unanswered = (milliseconds: number) =>
  ['ip', 'self', 'last-ping-sent', milliseconds, 'quorum', 2].join('\n');

const CUT_OFF = {
  replies: {
    'self ROLE': '"master",100',
    'self PUBLISH': '0',
    [WAIT]: { first: '0', after: PAUSED, later: '1' },
    [PAUSED]: '"OK"',
    'self INFO': master({ min_slaves_good_slaves: 2 }),
    [KNOCK]: null,
    [PEERS]: entries(heard('self'), heard('third')),
    [OUR_REDIS]: unanswered(0),
  },
  sleeps: 1,
} satisfies Scene;

stage(files, 'heartbeat.sh', CUT_OFF)
  .does('publishes on the reserved channel', ['self PUBLISH __scripts__ '])
  .unless('pauses a master that is cut off', [LEASE], {
    'only new connections fail, and a replica confirms': when(WAIT, '1'),
    'the replicas only lag': when(KNOCK, 'OK'),
    'it reaches a majority': when('peer connect', 'OK'),
    'a replica confirms while it knocks': when(WAIT, { first: '0', after: 'peer c', later: '1' }),
    'it is in a script': when(WAIT, 'ERROR,"BUSY"'),
    'it rejects writes already': when('self INFO', master({ min_slaves_good_slaves: 0 })),
    'it is a replica': when('self ROLE', '"slave","peer",6379'),
  })
  .does('pauses a master that the others cannot reach', [LEASE], {
    replies: { [KNOCK]: 'OK', [PEERS]: heard('self', { ping: 100 }) },
  })
  .does('pauses a master whose Redis alone the others cannot reach', [LEASE], {
    replies: { [KNOCK]: 'OK', [OUR_REDIS]: unanswered(2500) },
  })
  .never('pauses a master for the PINGs that its slow commands delay', [LEASE], {
    replies: { [KNOCK]: 'OK', [OUR_REDIS]: unanswered(300) },
  })
  .does('pauses a master at maxclients', [LEASE], when('self INFO', 'ERR max number of clients'))
  .never('renews the pause once a replica has confirmed', [LEASE, LEASE])
  .never("ends the pause, which may be a failover's", ['* UNPAUSE'])
  .does('renews the pause until min-replicas-to-write has taken over', [LEASE, LEASE, 'sleep'], {
    replies: { [WAIT]: '0' },
    stubs: `local_info() {
      echo "min_slaves_good_slaves:$(($(grep -c PAUSE /run/trace) < 2 ? 2 : 0))"
    }`,
  })
  .does(
    'ends with an error if its connection does',
    ['exit 1'],
    when('self PUBLISH', 'Error: Server closed the connection'),
  );

const lenient = render({ failover: { minReplicasToWrite: 0, allowMinorityWrites: true } }).files;

stage(lenient, 'heartbeat.sh', CUT_OFF).never(
  'pauses a master that needs no replicas',
  [LEASE],
  when('self WAIT 0', '0'),
);
