// What the pods' scripts log, for the tests that wait for a line or rule it out. With a copy of its
// own, a test that rules a line out would pass for ever once the script is reworded.
// test/unit/scripts/logged.test.ts checks that the scripts still have these.

export const LOGGED = {
  tookShortcut: 'took the shortcut',
  leftToSentinel: 'leaving the failover',
  leftToElection: 'failover to an election',
  orderedFailover: 'master exited; failover',
  tooFewSwitched: 'too few Sentinels have switched',
  silentTooLong: 'the last reply from Redis is too old',
  canceledFailover: 'canceling the failover',
  masterIsGone: 'is gone: hastening',
  cutOff: 'cut off from the other members',
  endingRedis: 'is being replaced: ending it',
  steppingDown: 'stepping down',
  rejectingWrites: 'rejecting writes',
  holdingBackReplicas: 'holding back stale',
  keepingLastCopy: 'waiting for new pods to copy it',
  awaitingMaster: 'waiting for a master',
  lostService: 'Service is gone',
  startingRedis: 'starting Redis',
  tooFewDisks: 'too few disks have data',
  newerDataElsewhere: 'may have newer data',
  foreignData: 'no release wrote',
  persistenceChanged: 'appendonly was changed',
  waitingForBackup: 'waiting for the backup',
  growing: 'the release is growing',
  lostIdentity: 'nodes.conf is empty or missing',
  certificateNotLoaded: 'has not loaded',
  certificateKept: 'keeps its certificate',
};
