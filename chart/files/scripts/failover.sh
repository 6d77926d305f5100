#!/bin/sh
# Called by: sentinel.sh. Runs beside Sentinel for as long as that runs.
# Usage:     failover.sh SENTINEL_PID
# Changes:   when this pod's Redis exits as master, planned or not, takes the shortcut, or else
#            orders a failover. Sentinel would wait DOWN_AFTER_MS and hold an election.
# Neither needs votes, and two failovers at once could leave two masters. So this script acts only
# well before another Sentinel could start one: see timing.sh.
. /etc/redis/library.sh
. /etc/redis/promotion.sh

SENTINEL_PID=$1

no_order() {
  log "leaving the failover to an election: $*"
  return 1
}

# Sentinel counts its own start as a reply. It has no run ID until Redis has really answered.
was_master_until_now() {
  local info
  info=$(sentinel_info MASTER)
  ! has "$info" runid: || return
  has "$info" "ip:$SELF" && [ "$(field "$info" last-ok-ping-reply)" -lt "$MAX_SILENCE_MS" ]
}

may_act() {
  if has_lost_network "$KNOCK_SECONDS"; then
    kill "$SENTINEL_PID" 2> /dev/null
    no_order 'this pod has lost its network' || return
  fi
  hears_majority "$(silent_peers "$LOCALHOST" "$MAX_PEER_SILENCE_MS")" ||
    no_order 'too few Sentinels are up' || return
  was_master_until_now || no_order 'the last reply from Redis is too old'
}

# take_over DEADLINE: a replica that is down, silent or unknown to this pod may have the most data.
take_over() {
  local classes deadline="$1"
  set -- $(healthy_replicas)
  [ $# = $((MEMBER_COUNT - 1)) ] || no_shortcut 'its healthy replicas are not the members' || return
  classes=$(await_replicas "$OTHERS" "$SELF" final "$CATCH_UP_MS")
  case $classes in
    *silent:* | *behind:* | *acting:*) no_shortcut 'the members are' $classes || return ;;
  esac
  take_shortcut "$classes" "$(reserve_epoch)" "$deadline"
}

# order_failover DEADLINE: Sentinel promotes the replica with the highest offset, but its figures
# are up to a second old. If this script has stalled, this member may be the master again.
order_failover() {
  refresh_sentinel
  is_before "$1" || no_order 'this script is late' || return
  was_master_until_now || no_order 'the last reply from Redis is too old' || return
  log "master exited; failover: $(sentinel FAILOVER "$MASTER_NAME")"
}

exec 8>> "$ORDER_LOCK"
while sleep "$WARM_UP_SECONDS"; do
  flock 8
  if ! wait_for_redis_exit; then
    log "can't lock $REDIS_LOCK: a failover has to wait for the Sentinels' vote"
  elif [ "$(named_master)" = "$SELF" ] && may_act; then
    deadline=$(($(uptime_ms) + MAX_SILENCE_MS))
    take_over "$deadline" || order_failover "$deadline"
  fi
  flock -u 8
done
