#!/bin/sh
# Called by: sentinel.sh. Runs beside Sentinel for as long as that runs.
# Changes:   calls tune_sentinel. When this pod's Redis exits as master, planned or not, orders a
#            failover and announces its result. Sentinel would wait DOWN_AFTER_MS and hold a vote.
# An ordered failover needs no votes, and two failovers at once could leave two masters. So it is
# ordered only well before another Sentinel would start one: see timing.sh.
. /etc/redis/library.sh
. /etc/redis/announce.sh

# spread_epoch REPLICA: prints its role. The Sentinels listen there, and then don't reuse the epoch.
spread_epoch() {
  printf '%s\n' "$HELLO $FROM_SELF,$epoch,$MASTER_NAME,$SELF,6379,0" ROLE | redis "$1"
}

# Sentinel chooses and promotes a replica, but notices that up to a second later. Our hello ends its
# failover, so the rest must be ready to join. On any doubt before it, Sentinel is left to finish.
announce_promotion() {
  local master rest poll="-r -1 -i $POLL_SECONDS" # the CLI repeats until a match or its timeout
  sentinel_sees_members || return
  master=$(redis "$LOCALHOST" -p 26379 $poll SENTINEL REPLICAS "$MASTER_NAME" |
    sed -n '/^ip$/ { n; h; }; /,promoted/ { g; p; q; }') # the last ip before that flag
  has "$OTHERS" "$master" || return
  rest=$(list_members | grep -vxF -e "$SELF" -e "$master")
  [ "$(in_parallel "$rest" spread_epoch | grep -cx slave)" = $((MEMBER_COUNT - 2)) ] || return
  was_master_until_now || return               # otherwise, an election may have the same epoch
  redis "$master" $poll ROLE | grep -qx master # also ends when the promotion disconnects it
  is_master "$(redis_info "$master")" || return
  [ "$(saved_epoch)" = "$epoch" ] || return # otherwise, the choice may be another failover's
  majority_switches "$master" "$epoch,$MASTER_NAME,$master,6379,$epoch" || return
  in_parallel "$rest" join "$master" > /dev/null
  log "announced $master in epoch $epoch"
}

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
    epoch=$(($(saved_epoch) + 1))
    reply=$(sentinel FAILOVER "$MASTER_NAME")
    log "master exited; failover: $reply"
    [ "$reply" != OK ] || announce_promotion
  fi
  flock -u 8
done
