#!/bin/sh
# Called by: the kubelet, as the preStop hook of the container "redis". SIGTERM follows.
# Changes:   creates STOPPING and holds back this member. A master hands over to a replica, or else
#            holds back its replicas, and the shard waits for this pod to return.
. /etc/redis/library.sh
. /etc/redis/engine.sh

# shellcheck disable=SC2034 # for `repeat`
GIVE_UP_AT=$(($(now) + STOP_SECONDS))

is_replica() {
  has "$(local_info)" role:slave
}

# Succeeds if nothing is left to wait for. Clients are served meanwhile: a move ends first, and a
# connected replica is either released soon or stops too. In the failover itself, the servers pause
# writes until the replica has them all.
hand_over() {
  local state replica
  is_still "$LOCALHOST" && state=$(read_state "$LOCALHOST") || return
  owns_slots "$state" || return 0
  replica=$(successor master_link_status:up)
  if [ -n "$replica" ]; then
    log "$replica, CLUSTER FAILOVER: $(start_failover "$LOCALHOST" "$replica")"
    retry "$ELECTION_SECONDS" is_replica
  else
    has "$state" connected_slaves:0
  fi
}

main() {
  local shard="${POD_NAME##*shard}"
  command exec 2>> /proc/1/fd/2 # log to the container: Kubernetes discards a hook's output
  touch "$STOPPING"
  if ! retry "$ELECTION_SECONDS" hold_back "$LOCALHOST"; then
    log "the server did not answer for $ELECTION_SECONDS s: stopping without a handover"
    return
  fi
  sleep "$NOTICE_SECONDS"
  hold_back "$LOCALHOST" # again, in case reconcile.sh had already looked for STOPPING
  is_replica && return

  sleep $((${shard%-*} % STAGGER_SECONDS))
  repeat hand_over
  if is_replica; then
    sleep "$REDIRECT_SECONDS"
  else
    log 'no replica took over: the shard waits for this pod'
    for member in $OTHERS; do
      hold_back "$member"
    done
  fi
}

main
