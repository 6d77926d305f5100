#!/bin/sh
# Called by: the kubelet, as the preStop hook of the container "redis". SIGTERM follows.
# Changes:   creates STOPPING and holds back this member. A master also stops taking writes, and
#            promotes a replica (shortcut.sh). On any doubt it holds back the replicas that lack
#            writes instead, and failover.sh has Sentinel promote one when Redis has exited.
#            Creates CAUGHT_UP if none lacks any.
# A forced deletion cuts this hook short after a second; confirm_writes in topology.sh then takes
# its place.
. /etc/redis/library.sh
. /etc/redis/shortcut.sh

# An empty reply is a timeout, not a "no", so every step that protects data is repeated.
START=$(now)
# shellcheck disable=SC2034 # for `repeat`
GIVE_UP_AT=$((START + STOP_SECONDS))

refresh_sentinel() {
  tune_sentinel "$REFRESH_PERIOD_MS"
  sleep "$REFRESH_SECONDS"
  tune_sentinel "$INFO_PERIOD_MS"
}

# A new master needs replicas of its own to take writes, so waiting for one that is restarting
# shortens the outage. If none is left, all pods are stopping.
is_good_moment() {
  local healthy
  refresh_sentinel
  healthy=$(count_healthy_replicas)
  [ "$healthy" = 0 ] || [ "$healthy" -ge "$REPLICAS_FOR_HANDOVER" ]
}

# classify HOST: prints "successor:PRIORITY:HOST" for a replica that has all writes and may be
# promoted, and "stale:HOST" for one that Sentinel might promote although it lacks writes or is
# silent. One that was held back when it last answered has usually exited, as when all pods stop,
# and is not stale.
classify() {
  local info
  if { ! info=$(redis_info "$1") && has "$replicas" "held:$1"; } || has_priority_zero "$info"; then
    echo "held:$1"
  elif has "$info" "master_host:$SELF" && has_offset "$info" "$offset"; then
    echo "successor:$(field "$info" slave_priority):$1"
  else
    echo "stale:$1"
  fi
}

classify_replicas() {
  replicas=$(in_parallel "$OTHERS" classify)
  stale=$(field "$replicas" stale)
}

has_successor() {
  case $replicas in
    *successor:*) true ;;
    *) false ;;
  esac
}

can_hand_over() {
  has_successor && [ -z "$stale" ]
}

# Prints the offset of the last write. PINGs stop too: one would put a replica ahead of the next
# master, and that replica would need a full sync. The pause takes the place of the minimum of
# replicas, which Redis checks first: clients would get NOREPLICAS once the replicas have left.
pause_writes() {
  set -- $(printf '%s\n' "CLIENT PAUSE $PAUSE_MS WRITE" \
    "CONFIG SET repl-ping-replica-period $NEVER_SECONDS min-replicas-to-write 0" ROLE |
    redis "$LOCALHOST")
  [ "${1-} ${3-}" = 'OK master' ] && echo "$4"
}

has_connected_member() {
  repeat local_info | grep -qF "$(printf 'ip=%s,\n' $OTHERS)"
}

is_wait_over() {
  has_connected_member || return 0
  classify_replicas
  has_successor
}

# The slow path.
catch_up() {
  log 'rejecting writes until a replica can take over'
  # A long pause would block Sentinel's own PUBLISH, and Sentinel would replace us too early.
  repeat configure min-replicas-to-write 99 &&
    repeat redis_ok "$LOCALHOST" CLIENT UNPAUSE
  has_successor || repeat is_wait_over

  # Without a successor there is then no master until this pod is back with its data. If its data
  # does not outlive it, a stale replica is the best that is left. A replica that we can't reach
  # stays promotable: waiting for it would delay every stop of all pods.
  if [ -n "$stale" ] && { has_successor || [ "$DURABLE" = yes ]; }; then
    log 'holding back stale or silent replicas:' $stale
    in_parallel "$stale" hold_back
    sleep "$NOTICE_SECONDS"
  fi
  refresh_sentinel
}

hand_over() {
  # shellcheck disable=SC2034 # epoch is for shortcut.sh
  local epoch offset stale replicas='' successor=''
  configure hz 100 # notice SIGTERM within 10 ms, not 100

  # Speed: choose the moment. Clients are still served.
  if ! is_good_moment; then
    log 'waiting for a replica that the next master needs'
    retry $((START + SPARE_REPLICA_SECONDS - $(now))) is_good_moment
  fi
  prepare_shortcut || sleep "$HEAD_START_SECONDS"

  # Safety: from here on no write is acknowledged. Clients wait, or get errors from catch_up.
  if ! offset=$(pause_writes); then
    successor=''
    no_shortcut 'Redis has stalled, so an election may have begun'
    repeat redis_ok "$LOCALHOST" CLIENT PAUSE "$PAUSE_MS" WRITE || return
    offset=$(field "$(repeat local_info)" master_repl_offset)
  fi
  replicas='' # a replica that was held back before the pause may have been released since
  classify_replicas
  if ! can_hand_over; then
    no_shortcut 'a replica lacks writes or is silent, or none can be promoted'
    catch_up
  elif [ -n "$successor" ] && ! take_shortcut; then
    classify_replicas
    catch_up
  fi
  # Speed: failover.sh then has no offsets to compare, and keeps the head start. See timing.sh.
  ! can_hand_over || touch "$CAUGHT_UP"
  configure shutdown-timeout 0 # do not wait for the replicas again
}

main() {
  command exec 2>> /proc/1/fd/2 # log to the container: Kubernetes discards a hook's output
  touch "$STOPPING"
  [ -e "$REDIS_CONF" ] || return 0

  log 'holding back this member'
  repeat hold_back "$LOCALHOST"
  # Safety: until Sentinel has noticed that, it may still promote this replica.
  is_master "$(repeat local_info)" || sleep "$NOTICE_SECONDS"
  if is_master "$(repeat local_info)"; then
    hand_over
  fi
  echo ended > "$STOPPING" # see confirm_writes
}

main
