#!/bin/sh
# Called by: the kubelet, as the preStop hook of the container "redis". SIGTERM follows.
# Changes:   creates STOPPING and holds back this member. A master also stops taking writes, and
#            takes the shortcut. On any doubt it holds back the replicas that lack writes instead,
#            and failover.sh goes on when Redis has exited. Creates HOOK_ENDED.
# If the data does not outlive its pod, the last member that has it stays until another has a copy.
# A forced deletion cuts this hook short after a second; confirm_writes in run-redis.sh then takes
# its place.
. /etc/redis/library.sh
. /etc/redis/promotion.sh

# An empty reply is a timeout, not a "no", so every step that protects data is repeated.
START=$(now)
GIVE_UP_AT=$((START + STOP_SECONDS))

# A starved pod misses knocks too, so a silent Service counts only while this pod answers at once.
may_have_service() {
  [ -n "$(knock "$SELF" "$REPLY_SECONDS")" ] || [ -z "$(knock "$LOCALHOST" "$KNOCK_SECONDS")" ]
}

# Whether a stop without a successor would lose the data, although a new pod could still copy it.
# None can once this pod's Service is gone, as in an uninstall.
needs_successor() {
  [ "$DURABLE" = no ] && [ "$has_service" = yes ] || return
  retry "$LOST_SERVICE_SECONDS" may_have_service && return
  log "this pod's Service is gone: no other pod can copy its data"
  has_service=no
  return 1
}

# wait_for_copy TEST: ends early enough to leave catch_up its time.
wait_for_copy() {
  retry $((START + SPARE_REPLICA_SECONDS + COPY_SECONDS - $(now))) "$1"
}

# A released replica whose master is gone may have the last copy. Held back, it can't be elected.
may_hold_back() {
  local info
  info=$(retry "$IDLE_SECONDS" local_info) || return 0
  is_master "$info" || has_priority_zero "$info" ||
    is_master "$(redis_info "$(field "$info" master_host)")" || ! needs_successor
}

# A new master needs replicas of its own to take writes, so waiting for one that is restarting
# shortens the outage. If none is left, all pods are stopping.
is_good_moment() {
  refresh_sentinel
  set -- $(healthy_replicas)
  [ $# -ge "$REPLICAS_FOR_HANDOVER" ] || { [ $# = 0 ] && ! needs_successor; }
}

choose_moment() {
  is_good_moment && return
  log 'waiting for a replica that the next master needs'
  retry $((START + SPARE_REPLICA_SECONDS - $(now))) is_good_moment && return
  if [ -z "$(healthy_replicas)" ] && needs_successor; then
    log 'this member has the last copy of the data: waiting for new pods to copy it'
    wait_for_copy is_good_moment
  fi
}

# Prints the members that answer. The others would prolong the pause.
list_answering() {
  in_parallel "$OTHERS" classify "$SELF" any | sed -nE '/^silent:/! s/^[a-z]+:([^ ]+).*/\1/p'
}

# Prints the last offset, or "replica".
insist_on_pause() {
  local offset
  offset=$(pause_writes "$LOCALHOST" "$ENDLESS_MS")
  { is_offset "$offset" || [ "$offset" = replica ]; } && echo "$offset"
}

reject_writes() {
  [ "$(send "$LOCALHOST" "$REJECT_WRITES" | paste -s -d ' ' -)" = 'OK OK' ]
}

has_connected_member() {
  repeat local_info | grep -qF "$(printf 'ip=%s,\n' $OTHERS)"
}

# is_wait_over OFFSET
is_wait_over() {
  if ! has_connected_member && ! needs_successor; then
    return 0
  fi
  has_class "$(in_parallel "$OTHERS" classify "$SELF" "$1")" successor
}

# catch_up OFFSET CLASSES_AT_PAUSE: the slow path.
catch_up() {
  local classes stale host
  log 'rejecting writes until a replica can take over'
  repeat reject_writes
  repeat is_wait_over "$1"
  classes=$(in_parallel "$OTHERS" classify "$SELF" "$1")
  stale=$(field "$classes" behind)
  for host in $(field "$classes" silent); do
    # One that was held back has usually exited, as when all pods stop.
    has "$2" "held:$host" || stale="$stale $host"
  done

  # Without a successor there is then no master until this pod is back with its data. If its data
  # does not outlive it, a stale replica is the best that is left. A replica that we can't reach
  # stays promotable: waiting for it would delay every stop of all pods.
  if [ -n "$stale" ] && { has_class "$classes" successor || [ "$DURABLE" = yes ]; }; then
    log 'holding back stale or silent replicas:' $stale
    in_parallel "$stale" hold_back
    refresh_sentinel
    sleep "$NOTICE_SECONDS"
  fi
}

hand_over() {
  local replicas epoch deadline offset classes
  GIVE_UP_AT=$((GIVE_UP_AT + COPY_SECONDS))

  # Speed: choose the moment, and prepare. Clients are still served.
  if may_end_sentinel "$LOST_NETWORK_SECONDS"; then
    log 'no other pod can be reached: ending Sentinel'
    redis "$LOCALHOST" -p 26379 SHUTDOWN > /dev/null
  fi
  configure hz 100 # notice SIGTERM within 10 ms, not 100
  choose_moment
  replicas=$(list_answering)
  epoch=$(reserve_epoch)
  deadline=$(($(uptime_ms) + MAX_SILENCE_MS))

  # Safety: from here on no write is acknowledged. Clients wait, or get errors from catch_up.
  offset=$(claim_writes "$LOCALHOST" "$ENDLESS_MS")
  if ! is_offset "$offset"; then
    deadline=0 # Redis has stalled, or another failover was first
    offset=$(repeat insist_on_pause) && is_offset "$offset" || return
  fi
  classes=$(await_replicas "$replicas" "$SELF" "$offset" "$CATCH_UP_MS")
  if take_shortcut "$classes" "$epoch" "$deadline"; then
    send "$LOCALHOST" "$STOP_LISTENING" "$DROP_CLIENTS" > /dev/null
  else
    catch_up "$offset" "$classes"
  fi
  configure shutdown-timeout 0 # do not wait for the replicas again
}

main() {
  has_service=yes
  command exec 2>> /proc/1/fd/2 # log to the container: Kubernetes discards a hook's output
  touch "$STOPPING"
  [ -e "$REDIS_CONF" ] || return 0

  if [ "$DURABLE" = no ] && ! may_hold_back; then
    log 'this replica may have the last copy of the data: waiting for a master'
    wait_for_copy may_hold_back
  fi
  log 'holding back this member'
  repeat hold_back "$LOCALHOST"
  # Safety: until Sentinel has noticed that, it may still promote this replica.
  is_master "$(repeat local_info)" || sleep "$NOTICE_SECONDS"
  if is_master "$(repeat local_info)"; then
    hand_over
  fi
  touch "$HOOK_ENDED"
}

main
