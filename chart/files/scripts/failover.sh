#!/bin/sh
# Called by: sentinel.sh. Runs beside Sentinel for as long as that runs.
# Changes:   calls tune_sentinel. When this pod's Redis exits as master, planned or not,
#            orders a failover at once; Sentinel itself would wait DOWN_AFTER_MS and hold a vote.
# An ordered failover needs no votes, and two failovers at once could leave two masters. So it is
# ordered only well before another Sentinel would start one: see timing.sh.
. /etc/redis/library.sh

exec 8>> "$ORDER_LOCK"
while true; do
  until retry "$IDLE_SECONDS" tune_sentinel "$INFO_PERIOD_MS"; do
    log 'SENTINEL DEBUG fails; safe failovers rely on it'
  done
  sleep "$WARM_UP_SECONDS"
  flock 8 # sentinel.sh does not exit before the failover is ordered
  if ! wait_for_redis_exit; then
    log "can't lock $REDIS_LOCK: a failover has to wait for the Sentinels' vote"
  elif hears_majority && was_master_until_now; then
    log "master exited; failover: $(sentinel FAILOVER "$MASTER_NAME")"
  fi
  flock -u 8
done
