#!/bin/sh
# Called by: sentinel.sh. Runs beside Sentinel for as long as that runs.
# Changes:   calls tune_sentinel. When this pod's Redis exits as master, planned or not, orders a
#            failover and announces its result. Sentinel would wait DOWN_AFTER_MS and hold a vote.
# An ordered failover needs no votes, and two failovers at once could leave two masters. So it is
# ordered only well before another Sentinel would start one: see timing.sh.
. /etc/redis/library.sh
. /etc/redis/announce.sh

# Logs nothing if another member is the master.
no_order() {
  has "$OTHERS" "$(master_named_by "$LOCALHOST")" || log "leaving the failover to an election: $*"
  return 1
}

no_announcement() {
  log "leaving the rest of the failover to Sentinel: $*"
  return 1
}

# A replica reports its link to this pod as down only when it has applied all that it received.
sentinel_has_final_offsets() {
  local replicas
  replicas=$(sentinel_info REPLICAS | grep -E '^(flags|master-link-status|master-host):' |
    paste -d ' ' - - -)
  [ -n "$replicas" ] || return
  ! echo "$replicas" | grep -qxF "flags:slave master-link-status:ok master-host:$SELF"
}

wait_for_final_offsets() {
  local deadline=$(($(uptime_ms) + OFFSETS_MS))
  while [ "$(uptime_ms)" -lt "$deadline" ]; do
    sleep "$OFFSETS_POLL_SECONDS"
    sentinel_has_final_offsets && return
  done
  log 'Sentinel lacks the final offset of a replica'
}

# Sentinel promotes the replica with the highest offset, but its figures are up to a second old.
refresh_offsets() {
  tune_sentinel "$REFRESH_PERIOD_MS"
  wait_for_final_offsets
  tune_sentinel "$INFO_PERIOD_MS"
}

# Sets epoch.
order_failover() {
  local reply
  hears_majority || no_order 'too few Sentinels are up' || return
  was_master_until_now || no_order 'the last reply from Redis is too old' || return
  epoch=$(($(saved_epoch) + 1))
  : > "$ORDERED" # for fence.sh
  reply=$(sentinel FAILOVER "$MASTER_NAME")
  log "master exited; failover: $reply"
  [ "$reply" = OK ] || no_announcement 'it has not accepted the order'
}

# poll HOST [OPTION...] COMMAND...: the CLI repeats it, until its reader exits or it times out.
poll() {
  local host="$1"
  shift
  redis "$host" -r -1 -i "$POLL_SECONDS" "$@"
}

# Prints the last ip before the flag "promoted".
wait_for_choice() {
  poll "$LOCALHOST" -p 26379 SENTINEL REPLICAS "$MASTER_NAME" |
    sed -n '/^ip$/ { n; h; }; /,promoted/ { g; p; q; }'
}

# wait_for_promotion REPLICA
wait_for_promotion() {
  poll "$1" ROLE | grep -qx master # also ends when the promotion disconnects it
  is_master "$(redis_info "$1")"
}

# publish_epoch REPLICA: prints its role.
publish_epoch() {
  printf '%s\n' "$HELLO $FROM_SELF,$epoch,$MASTER_NAME,$SELF,6379,0" ROLE | redis "$1"
}

# spread_epoch REPLICAS: the Sentinels listen on the replicas, and then don't reuse the epoch.
spread_epoch() {
  [ "$(in_parallel "$1" publish_epoch | grep -cx slave)" = $((MEMBER_COUNT - 2)) ]
}

# redirect REPLICA MASTER
redirect() {
  # shellcheck disable=SC2034 # for `redis`
  local REPLY_SECONDS="$ANNOUNCE_SECONDS"
  has "$(join "$1" "$2")" OK || log "$1 has not confirmed that it follows $2"
}

# Sentinel chooses and promotes a replica, but notices that up to a second later. Our hello ends its
# failover, so the rest must be ready to join. On any doubt before it, Sentinel is left to finish.
announce_promotion() {
  local master rest
  sentinel_sees_members || no_announcement 'its healthy replicas are not the members' || return
  master=$(wait_for_choice)
  has "$OTHERS" "$master" || no_announcement 'it has not chosen a member yet' || return
  rest=$(list_members | grep -vxF -e "$SELF" -e "$master")
  spread_epoch "$rest" || no_announcement 'another member is silent or not a replica' || return
  was_master_until_now || no_announcement 'it was faster, or an election may have begun' || return
  wait_for_promotion "$master" || no_announcement "$master is not promoted yet" || return
  # Otherwise, the choice may be another failover's.
  [ "$(saved_epoch)" = "$epoch" ] || no_announcement "its saved epoch is not $epoch" || return
  # Repeated, because with one long timeout, a Sentinel that hangs would hold up the majority.
  retry "$ANNOUNCE_SECONDS" majority_switches "$master" "$epoch,$MASTER_NAME,$master,6379,$epoch" ||
    no_announcement 'too few Sentinels have switched' || return
  in_parallel "$rest" redirect "$master"
  log "announced $master in epoch $epoch"
}

# While Redis stays down, this loop repeats a refused order, until MAX_SILENCE_MS has passed.
exec 8>> "$ORDER_LOCK"
while true; do
  until retry "$IDLE_SECONDS" tune_sentinel "$INFO_PERIOD_MS"; do
    log 'SENTINEL DEBUG fails; safe failovers rely on it'
  done
  sleep "$WARM_UP_SECONDS"
  rm -f "$ORDERED"
  flock 8 # sentinel.sh does not exit before the failover is ordered
  if ! wait_for_redis_exit; then
    log "can't lock $REDIS_LOCK: a failover has to wait for the Sentinels' vote"
  else
    [ -e "$CAUGHT_UP" ] || refresh_offsets
    order_failover && announce_promotion
  fi
  flock -u 8
done
