#!/bin/sh
# Called by: sentinel.sh. Runs beside Sentinel for as long as that runs.
# Usage:     fence.sh SENTINEL_PID
# Changes:   when this pod's Sentinel leads a failover, pauses the writes of a master that still
#            runs, or shuts it down if it runs a script. After SENTINEL FAILOVER, suspends Sentinel
#            until the replicas have all writes, or else restarts it, which ends that failover.
# Sentinel promotes a replica without telling the master, which would go on acknowledging writes.
# step-down.sh ends the pause. If the promotion fails, the pause ends by itself.
. /etc/redis/library.sh

SENTINEL_PID=$1

# Prints three lines for each event: "message", its name, and its details.
subscribe() {
  "$CLI" $CLI_OPTIONS -p 26379 SUBSCRIBE \
    +sdown -sdown +switch-master +elected-leader +selected-slave 2> /dev/null
}

# may_be_running MASTER: failover.sh orders a failover only when Redis has exited.
may_be_running() {
  has "$OTHERS" "$1" || { [ "$1" = "$SELF" ] && [ ! -e "$ORDERED" ]; }
}

# pause_writes MASTER MILLISECONDS: sets reply to "OK master OFFSET" and the replicas, or an error.
pause_writes() {
  reply=$(printf '%s\n' "CLIENT PAUSE $2 WRITE" ROLE | redis "$1")
}

# is_no_risk HOST OFFSET: this replica has all writes, or Sentinel won't promote it.
is_no_risk() {
  local info
  info=$(redis_info "$1")
  has_offset "$info" "$2" || has_priority_zero "$info"
}

# drain MASTER: pauses it, and succeeds if its replicas have all writes within SUSPEND_MS.
drain() {
  local member deadline=$(($(uptime_ms) + SUSPEND_MS))
  pause_writes "$1" "$DRAIN_MS"
  set -- $reply
  [ "${1-} ${2-}" = 'OK master' ] || return
  for member in $MEMBERS; do
    has "$reply" "$member" || continue
    until is_no_risk "$member" "$3"; do
      [ "$(uptime_ms)" -lt "$deadline" ] || return
      sleep "$POLL_SECONDS"
    done
  done
  [ "$(uptime_ms)" -lt "$deadline" ]
}

# Sentinel would promote a replica within 0.2 s, whatever that still lacks. No command delays or
# cancels a failover, so signals do.
drain_or_cancel() {
  kill -STOP "$SENTINEL_PID"
  if ! drain "$1"; then
    log "canceling the failover, which could lose writes: $1 is slow, or a replica lags"
    kill "$SENTINEL_PID"
  fi
  kill -CONT "$SENTINEL_PID"
}

# fence MASTER: keeps it from acknowledging writes until it has stepped down.
fence() {
  # shellcheck disable=SC2034 # for `redis`
  local REPLY_SECONDS="$FENCE_REPLY_SECONDS"
  has "$reply" BUSY || pause_writes "$1" "$FENCE_MS"
  if has "$reply" BUSY; then
    # A script can't be paused. It must not end, or its client would get a reply.
    redis "$1" SHUTDOWN NOSAVE NOW > /dev/null
    log "shut down $1, which ran a script"
  elif has "$reply" OK; then
    log "paused the writes of $1"
  fi
}

# begin_failover MASTER: one that is down may never answer, so Sentinel does not wait for it.
begin_failover() {
  if [ "$is_down" = yes ]; then
    pause_writes "$1" "$DRAIN_MS"
  else
    drain_or_cancel "$1"
  fi
}

# The details of most events are "KIND NAME ADDRESS ...". Only +selected-slave, a tick after
# +elected-leader, shows that there is a replica to promote.
follow_events() {
  local event kind address master='' reply='' is_down=no
  while read -r _ && read -r event && read -r kind _ address _; do
    case "$event $kind" in
      '+sdown master') is_down=yes ;;
      '-sdown master' | +switch-master*) is_down=no ;;
      '+elected-leader master')
        master=$address
        ! may_be_running "$master" || begin_failover "$master"
        ;;
      '+selected-slave slave') ! may_be_running "$master" || fence "$master" ;;
    esac
  done
}

while true; do
  subscribe | follow_events
  sleep "$BUSY_SECONDS"
done
