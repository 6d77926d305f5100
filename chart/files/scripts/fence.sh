#!/bin/sh
# Called by: sentinel.sh. Runs beside Sentinel for as long as that runs.
# Usage:     fence.sh SENTINEL_PID
# Changes:   when this pod's Sentinel leads a failover, pauses the writes of a master that still
#            runs, or shuts it down if it runs a script. Suspends Sentinel until the replicas have
#            all writes, or else restarts it, which ends that failover. Allows SENTINEL FAILOVER.
# Sentinel promotes a replica without telling the master, which would go on acknowledging writes.
# step-down.sh ends the pause. If the promotion fails, the pause ends by itself.
. /etc/redis/library.sh

SENTINEL_PID=$1
ANSWERS=/run/redis/master-answers # although Sentinel takes it for down

# Prints three lines for each subscription and event: "subscribe" or "message", a name, and details.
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

# drain MASTER: pauses it, and succeeds if its replicas have all writes by the deadline.
drain() {
  local member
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
}

# prepare_promotion MASTER: one that is silent may never answer, and a script is left to `fence`.
prepare_promotion() {
  reply=''
  wait # for the probe
  if [ "$is_down" = no ] || [ -e "$ANSWERS" ]; then
    drain "$1" || has "$reply" BUSY
  fi
}

# end_script MASTER: a script can't be paused, and must not end, or its client would get a reply.
# If it has just ended, SUBSCRIBE succeeds, which blocks SHUTDOWN. --pipe sends both at once.
end_script() {
  reply=$(printf '%s\n' 'SUBSCRIBE fence' 'SHUTDOWN NOSAVE NOW' UNSUBSCRIBE | redis "$1" --pipe)
  [ $? = 1 ] || return 1 # one of the two fails, so any other status is a time-out
  if has "$reply" ERR; then
    drain "$1"
  else
    log "shut down $1, which ran a script"
  fi
}

# suspend_for STEP MASTER: Sentinel would promote a replica within 0.2 s, whatever that still lacks.
# No command delays or cancels a failover, so signals do. Fails if it has canceled the failover.
suspend_for() {
  local deadline
  kill -STOP "$SENTINEL_PID"
  deadline=$(($(uptime_ms) + SUSPEND_MS))
  if "$@" && [ "$(uptime_ms)" -lt "$deadline" ]; then
    kill -CONT "$SENTINEL_PID"
    return
  fi
  log "canceling the failover, which could lose writes: $2 is slow, or a replica lags"
  kill "$SENTINEL_PID"
  kill -CONT "$SENTINEL_PID"
  return 1
}

pause_until_step_down() {
  # shellcheck disable=SC2034 # for `redis`
  local REPLY_SECONDS="$FENCE_REPLY_SECONDS"
  pause_writes "$1" "$FENCE_MS"
  ! has "$reply" OK || log "paused the writes of $1"
}

# fence MASTER: keeps it from acknowledging writes until it has stepped down.
fence() {
  has "$reply" BUSY || pause_until_step_down "$1"
  if has "$reply" BUSY; then
    suspend_for end_script "$1" && pause_until_step_down "$1"
  fi
}

# probe MASTER: Sentinel also takes a master for down that answers BUSY, and that may soon go on.
probe() {
  # shellcheck disable=SC2034 # for `redis`
  local REPLY_SECONDS="$PROBE_SECONDS"
  rm -f "$ANSWERS"
  reply=$(redis "$1" PING)
  if has "$reply" BUSY || has "$reply" PONG; then
    touch "$ANSWERS"
  fi
}

# users.acl denies SENTINEL FAILOVER, so that no order comes before the subscription.
allow_orders() {
  local user
  until user=$(redis "$LOCALHOST" -p 26379 ACL WHOAMI) &&
    has "$(redis "$LOCALHOST" -p 26379 ACL SETUSER "$user" '+sentinel|failover')" OK; do
    sleep "$BUSY_SECONDS"
  done
}

# The details of most events are "KIND NAME ADDRESS ...". Only +selected-slave, a tick after
# +elected-leader, shows that there is a replica to promote.
follow_events() {
  local type event kind address master='' reply='' is_down=no
  while read -r type && read -r event && read -r kind _ address _; do
    case "$type $event $kind" in
      'subscribe +selected-slave'*) allow_orders ;;
      'message +sdown master')
        is_down=yes
        probe "$address" &
        ;;
      'message -sdown master' | 'message +switch-master'*) is_down=no ;;
      'message +elected-leader master')
        master=$address
        ! may_be_running "$master" || suspend_for prepare_promotion "$master"
        ;;
      'message +selected-slave slave') ! may_be_running "$master" || fence "$master" ;;
    esac
  done
}

while true; do
  subscribe | follow_events
  sleep "$BUSY_SECONDS"
done
