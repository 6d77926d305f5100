import { render } from '../../support';
import { type Scene, stage, when } from '../../support/stage';
import { events, monitoring, TRACED_NOTIFY } from '../../support/stage/sentinel';

// How long elections.sh has Sentinel wait. support/stage/ explains the notation.

const { files } = render({ masterName: 'redis' });

const timing = (downAfter: number, timeout: number) =>
  `self:26379 SENTINEL SET redis down-after-milliseconds ${downAfter} failover-timeout ${timeout}$`;
const USUAL = timing(4000, 5000);
const HURRIED = timing(200, 250);
const RETRY = timing(4000, 250);
const PATIENT = timing(20_000, 5000);

const IS_GONE = 'gone peer';
const DOWN = '+sdown master redis peer 6379';
const UP = '-sdown master redis peer 6379';
const VOTE = '+vote-for-leader abc 8';
const LOST = '-failover-abort-not-elected master redis peer 6379';
const SWITCH = '+switch-master redis peer 6379 third 6379';
const COOLDOWN_END = '/run/redis/cooldown-end';

// The script ends after the last event, and a cooldown does not end.
const BASE = {
  before: monitoring('peer'),
  stubs: 'RETRY_SECONDS=forever; sleep() { [ "$1" = "$REFRESH_SECONDS" ] || exit; }',
} satisfies Scene;

const whileGone = (...all: string[]): Scene => ({
  ...events(...all),
  before: `${BASE.before}; touch /run/redis/gone`,
});

const SUBSCRIBED = when('self:26379 SUBSCRIBE', 'subscribe\n+sdown\n1');

stage(files, 'elections.sh', BASE)
  .does('has Sentinel read priorities every second', ['* info-period 1000 ', USUAL], SUBSCRIBED)
  .does(
    'has Sentinel read them now, and then as usual',
    ['* info-period 50$', '* info-period 1000$'],
    events('refresh now'),
  )
  .does(
    "keeps Sentinel's links open during the short wait",
    ['* min-link-reconnect-period 86400000 ', HURRIED],
    whileGone(IS_GONE),
  )
  .does('restores the wait at a vote', [HURRIED, USUAL], whileGone(IS_GONE, DOWN, VOTE))
  .does('restores the wait at a switch', [HURRIED, USUAL], whileGone(IS_GONE, DOWN, SWITCH))
  .does('restores the wait if the master answers', [HURRIED, USUAL], whileGone(IS_GONE, DOWN, UP))
  .does('restores the wait if its pod is back', [HURRIED, USUAL], events(IS_GONE, 'usual now'))
  .never('shortens the wait just after a vote', [HURRIED], whileGone(VOTE, IS_GONE))
  .never('shortens the wait for a master that was replaced', [HURRIED], whileGone('gone third'))
  .does(
    "hurries elections for as long as the master's pod is gone",
    Array(4).fill(HURRIED),
    whileGone(LOST, LOST, LOST, LOST),
  )
  .does(
    'has a failed election repeated at once',
    Array(3).fill(RETRY),
    events(DOWN, LOST, LOST, LOST),
  )
  .never('repeats it more often', Array(4).fill(RETRY), events(DOWN, LOST, LOST, LOST, LOST))
  .never('repeats an order', [RETRY], events(VOTE, LOST))
  .does('restores the timeout at the next vote', [RETRY, USUAL], events(DOWN, LOST, VOTE))
  .does('restores the timeout if the master is back', [RETRY, USUAL], events(DOWN, LOST, UP))
  .does('is patient with the successor of a hung master', [PATIENT], events(DOWN, VOTE, SWITCH))
  .does('ends the cooldown by itself', ['sleep 20', 'notify usual'], {
    ...events(DOWN, VOTE, SWITCH),
    stubs: `RETRY_SECONDS=forever; ${TRACED_NOTIFY}; exec 6> /run/jobs; flock 6`,
    finally: 'flock /run/jobs true',
  })
  .never('is that patient after an order', [PATIENT], events(DOWN, UP, VOTE, SWITCH))
  .never('is that patient after a node failure', [PATIENT], whileGone(IS_GONE, DOWN, VOTE, SWITCH))
  .does('stays patient after a restart', [PATIENT], {
    ...SUBSCRIBED,
    before: `${BASE.before}; echo 9000 > ${COOLDOWN_END}`,
  })
  .never('stays patient after the cooldown', [PATIENT], {
    ...SUBSCRIBED,
    before: `${BASE.before}; echo 0 > ${COOLDOWN_END}`,
  })
  .does(
    "stays patient if an earlier cooldown's timer fires",
    [PATIENT, PATIENT],
    events(DOWN, SWITCH, 'usual now'),
  )
  .never('lets such a timer end a hurry', [USUAL], whileGone(IS_GONE, 'usual now'))
  .does(
    "hurries in a cooldown, if the master's pod is gone",
    [PATIENT, HURRIED],
    events(DOWN, SWITCH, IS_GONE),
  );
