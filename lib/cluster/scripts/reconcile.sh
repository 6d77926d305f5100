#!/bin/sh
# Called by: init.sh. Runs beside the server for as long as that runs.
# Usage:     reconcile.sh SERVER_PID
# Changes:   releases this member, and lets its replicas log in. Kills a master that hangs before it
#            is replaced, and any other server that hangs after HUNG_SECONDS, because the liveness
#            probe begins only once a member has been ready.
. /etc/redis/library.sh
. /etc/redis/aof.sh
. /etc/redis/engine.sh

SERVER_PID=$1

# is_in_sync STATE: this replica has all that its master had after its last move, also on disk.
is_in_sync() {
  local host master info
  host=$(field "$1" master_host)
  is_linked "$1" && is_still "$host" && master=$(redis_info "$host") && info=$(local_info) &&
    has_offset "$info" "$(field "$master" master_repl_offset)" && ! is_rewriting "$info"
}

# find_master STATE: fails while this replica calls another address than its master's. After a
# reinstall, Redis keeps calling the old one, which may be another member's by now.
find_master() {
  local host
  host=$(field "$1" master_address)
  has "$1" "master_host:$host" && return
  [ -z "$host" ] || order "$LOCALHOST" REPLICATE "$(field "$1" master_id)"
  return 1
}

# has_its_place STATE: false for a new node, even if replicas still call at its address.
has_its_place() {
  has "$1" role:slave || has "$1" serving:1 || has "$1" followed:1 || [ -z "$OTHERS" ]
}

# is_fit STATE: a restarted master's cluster state is "fail" until it has heard from the others. A
# replica takes such a master for dead a while longer, and would replace it while it takes writes.
# Just after loading, a replica's INFO still says master, but the cluster knows whom it follows.
is_fit() {
  if is_master "$1"; then
    has "$1" master_id:- && has "$1" cluster_state:ok && is_still "$LOCALHOST"
  else
    find_master "$1" && has "$1" suspects:0 && is_in_sync "$1"
  fi
}

# This also undoes the `appendfsync always` of move.sh.
release() {
  local state
  state=$(read_state "$LOCALHOST") && has_its_place "$state" &&
    redis_ok "$LOCALHOST" ACL SETUSER replica on && is_fit "$state" && [ ! -e "$STOPPING" ] &&
    flock -n "$RESTORE_LOCK" true &&
    configure cluster-replica-no-failover no replica-priority 100 appendfsync "$APPENDFSYNC" \
      replica-serve-stale-data "$STALE_READS_RELEASED" &&
    touch "$WAS_RELEASED" && log "released as $(field "$state" role)"
}

# Fails if the server is silent. One that is loading or busy still answers.
read_settings() {
  local reply
  reply=$(redis "$LOCALHOST" CONFIG GET cluster-replica-no-failover replicaof) && settings=$reply
}

# is_released_master SETTINGS: the `replicaof` of a replica ends in its master's port.
is_released_master() {
  has "$1" no && ! has "$1" 6379
}

# Another member of the shard, which can be elected or has been, takes this one for dead.
is_being_replaced() {
  local member state
  for member in $OTHERS; do
    state=$(read_state "$member") && has "$state" released:1 && has "$state" "dead:$SELF" && return
  done
  return 1
}

# When a master that hangs goes on, it acknowledges the writes that were waiting, even if it has
# been replaced.
end_if_replaced() {
  is_released_master "$settings" && retry "$HUNG_SECONDS" is_being_replaced || return
  log 'the server hangs, and is being replaced: killing it'
  kill -9 "$SERVER_PID"
}

# Fails if the server stays silent.
await_settings() {
  local watcher
  read_settings && return
  end_if_replaced &
  watcher=$!
  retry "$HUNG_SECONDS" read_settings || return
  kill "$watcher" 2> /dev/null || true
}

# Once a member has been released, only a move or a stop holds it back. The move must have begun
# before we look for it.
settings='' pause=$BUSY_SECONDS
while await_settings; do
  if has "$settings" yes; then
    sleep "$pause"
    pause=$BUSY_SECONDS
    release && pause=$NOTICE_SECONDS
  else
    sleep "$WATCH_SECONDS"
  fi
done
log 'the server hangs: killing it'
kill -9 "$SERVER_PID"
