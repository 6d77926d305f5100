#!/bin/sh
# Called by: the kubelet, as the preStop hook of the container "redis". SIGTERM follows.
# Changes:   creates STOPPING and holds back this member. A master also stops taking writes, holds
#            back replicas that lack some, and tunes its own exit and its Sentinel's INFO period.
# When Redis has exited, failover.sh has Sentinel promote a replica. A forced deletion cuts this
# hook short after a second; Redis then waits for its replicas by itself until it is killed.
. /etc/redis/library.sh

START=$(now)
DEADLINE=$((START + STOP_SECONDS))

# An empty reply is a timeout, not a "no", so every step that protects data is repeated.
insist() {
  retry $((DEADLINE - $(now))) "$@"
}

refresh_sentinel() {
  tune_sentinel "$REFRESH_PERIOD_MS"
  sleep "$REFRESH_SECONDS"
  tune_sentinel "$INFO_PERIOD_MS"
}

# A new master needs replicas of its own to take writes, so waiting for one that is restarting
# shortens the outage. If none is left, all pods are stopping. Sentinel lists only released
# replicas, and the flags of a healthy one are just "slave".
is_good_moment() {
  local healthy
  healthy=$(sentinel_info REPLICAS | grep -cx flags:slave)
  [ "$healthy" = 0 ] || [ "$healthy" -ge "$REPLICAS_FOR_HANDOVER" ]
}

# classify HOST OFFSET: prints "successor" for a replica that has all writes and may be promoted,
# and "stale:HOST" for one that Sentinel might promote although it lacks writes or is silent.
classify() {
  local info
  info=$(redis_info "$1")
  if has_priority_zero "$info"; then
    return
  elif has "$info" "master_host:$SELF" && has_offset "$info" "$2"; then
    echo successor
  else
    echo "stale:$1"
  fi
}

has_connected_member() {
  insist local_info | grep -qF "$(printf 'ip=%s,\n' $OTHERS)"
}

# catch_up OFFSET REPLICAS: the slow path. REPLICAS is the output of classify.
catch_up() {
  local replicas="$2" stale
  log 'rejecting writes until a replica can take over'
  # A long pause would block Sentinel's own PUBLISH, and Sentinel would replace us too early.
  insist configure min-replicas-to-write 99 &&
    insist redis_ok "$LOCALHOST" CLIENT UNPAUSE
  while ! has "$replicas" successor && has_connected_member && [ "$(now)" -lt "$DEADLINE" ]; do
    sleep "$RETRY_SECONDS"
    replicas=$(in_parallel "$OTHERS" classify "$1")
  done

  # Without a successor there is then no master until this pod is back with its data. If its data
  # does not outlive it, a stale replica is the best that is left. A replica that we can't reach
  # stays promotable: waiting for it would delay every stop of all pods.
  stale=$(field "$replicas" stale)
  if [ -n "$stale" ] && { has "$replicas" successor || [ "$DURABLE" = yes ]; }; then
    log 'holding back stale or silent replicas:' $stale
    in_parallel "$stale" hold_back
    sleep "$NOTICE_SECONDS"
  fi
  refresh_sentinel
  sleep "$HEAD_START_SECONDS"
}

hand_over() {
  local offset replicas
  # Speed: choose the moment. Clients are still served.
  refresh_sentinel
  if ! is_good_moment; then
    log 'waiting for a replica that the next master needs'
    retry $((START + SPARE_REPLICA_SECONDS - $(now))) is_good_moment
    refresh_sentinel
  fi
  configure hz 100 # notice SIGTERM within 10 ms, not 100
  sleep "$HEAD_START_SECONDS"

  # Safety: from here on no write is acknowledged. Clients wait, or get errors from catch_up.
  insist redis_ok "$LOCALHOST" CLIENT PAUSE "$PAUSE_MS" WRITE || return
  offset=$(field "$(insist local_info)" master_repl_offset)
  replicas=$(in_parallel "$OTHERS" classify "$offset")
  if ! has "$replicas" successor || [ -n "$(field "$replicas" stale)" ]; then
    catch_up "$offset" "$replicas"
  fi
  configure shutdown-timeout 0 # do not wait for the replicas again
}

main() {
  command exec 2>> /proc/1/fd/2 # log to the container: Kubernetes discards a hook's output
  touch "$STOPPING"
  [ -e "$REDIS_CONF" ] || return 0

  log 'holding back this member'
  insist hold_back "$LOCALHOST"
  # Safety: until Sentinel has noticed that, it may still promote this replica.
  is_master "$(insist local_info)" || sleep "$NOTICE_SECONDS"
  if is_master "$(insist local_info)"; then
    hand_over
  fi
}

main
