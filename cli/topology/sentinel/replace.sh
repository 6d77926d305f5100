#!/bin/sh
# Called by: `cdk8s-redis-ha restore`, in the master's pod, after library.sh and restore-mark.sh.
# Usage:     replace.sh SOURCE, the address of the Redis that load.sh has started
# Changes:   stops writes and prints state=frozen, so that the caller can save the data. On "r"
#            from standard input, the master replicates from SOURCE, which REPLACES the data of
#            all members. However the caller exits, the master resumes writes.
# Nothing here outlives the master's process, and reconcile.sh releases the replicas as usual.

SOURCE="$1"
TIMEOUT_SECONDS=20
CATCH_UP_SECONDS=3600
MAX_SYNCS=3
RETRY_SECONDS=0.1
# shellcheck disable=SC2034 # for `redis`: no failover is waiting for these replies
REPLY_SECONDS=3

insist() {
  retry "$TIMEOUT_SECONDS" "$@"
}

# The source has only the default user.
ask_source() (
  CLI_OPTIONS=${CLI_OPTIONS#--user members}
  redis "$SOURCE" "$@" | tr -d '\r'
)

is_source_up() {
  [ "$(ask_source PING)" = PONG ]
}

is_single_server() {
  [ "$MEMBER_COUNT" = 1 ]
}

is_the_master() {
  is_single_server || [ "$(current_master)" = "$SELF" ] || return 1
  is_master "$(redis_info "$LOCALHOST")"
}

# Sets "info".
read_info() {
  info=$(redis_info "$LOCALHOST")
}

# replicas_have OFFSET
replicas_have() {
  local member
  for member in $OTHERS; do
    has_offset "$(redis_info "$member")" "$1" || return 1
  done
}

# config_number DIRECTIVE
config_number() {
  redis "$LOCALHOST" CONFIG GET "$1" | sed -n 2p | grep -xE '[0-9]+'
}

# A single server does not replicate otherwise, so it starts without this setting.
set_source_password() {
  printf %s "${REDISCLI_AUTH:-}" | redis_ok "$LOCALHOST" -x CONFIG SET masterauth
}

freeze() {
  min_replicas=$(insist config_number min-replicas-to-write) || die 'the master does not answer'
  maxmemory=$(insist config_number maxmemory) || die 'the master does not answer'
  trap thaw EXIT
  # Not CLIENT PAUSE, which would also block Sentinel's PUBLISH. No maxmemory, because the master
  # frees the old data in the background, and would evict new keys until that is done.
  insist configure min-replicas-to-write 99 maxmemory 0 || die "can't stop writes"
  insist read_info || die 'the master does not answer'
  insist replicas_have "$(field "$info" master_repl_offset)" || die 'a replica is not in sync'
}

has_freed_old_data() {
  has "$(redis "$LOCALHOST" INFO memory | tr -d '\r')" lazyfree_pending_objects:0
}

# A master that is handing over must not resume writes.
thaw() {
  trap - EXIT
  retry "$CATCH_UP_SECONDS" has_freed_old_data
  until [ -e "$STOPPING" ] ||
    configure min-replicas-to-write "$min_replicas" maxmemory "$maxmemory"; do
    sleep "$BUSY_SECONDS"
  done
}

# The caller sends a dot every few seconds, so a connection that hangs is noticed too.
wait_for_order() {
  local order=.
  while [ "$order" = . ]; do
    order=$(timeout "$TIMEOUT_SECONDS" dd bs=1 count=1 2> /dev/null)
  done
  [ "$order" = r ]
}

# Sentinel soon marks a replicating master as down, and must find no replica to promote.
hold_back_replicas() {
  local member
  for member in $OTHERS; do
    has_priority_zero "$(redis_info "$member")" || hold_back "$member" || return 1
  done
}

# has_new_data OLD_REPLICATION_ID: the ID changes when a sync is complete.
has_new_data() {
  read_info && ! is_loading "$info" && ! has "$info" "master_replid:$1"
}

# wait_for_sync OLD_REPLICATION_ID: Redis keeps its data until it has received the whole file.
wait_for_sync() {
  local active_at syncs
  active_at=$(now)
  until has_new_data "$1"; do
    hold_back_replicas # again: reconcile.sh may have been releasing one
    if is_loading "$info" || has "$info" master_sync_in_progress:1; then
      active_at=$(now)
    fi
    syncs=$(field "$(ask_source INFO stats)" sync_full)
    [ "${syncs:-0}" -le "$MAX_SYNCS" ] || return 1
    [ $(($(now) - active_at)) -lt "$TIMEOUT_SECONDS" ] || return 1
    sleep "$RETRY_SECONDS"
  done
}

# Safety: only the member that Sentinel reports may be a master.
stop_replicating() {
  local named="$SELF"
  is_single_server || named=$(master_named_by "$LOCALHOST")
  if has "$OTHERS" "$named"; then
    redis "$LOCALHOST" REPLICAOF "$named" 6379 > /dev/null
    die "Sentinel promoted $named in the meantime"
  fi
  [ "$named" = "$SELF" ] && redis_ok "$LOCALHOST" REPLICAOF NO ONE
}

# A load that fails has discarded the old data. A frozen master would refuse the mark.
mark_if_emptied() {
  insist read_info && [ "$(key_count "$info")" = 0 ] || return 0
  thaw
  insist mark
}

mark() {
  has "$(printf '%s\n' "FUNCTION LOAD REPLACE $MARK_LIBRARY" | redis "$LOCALHOST")" "$MARK"
}

replace() {
  local old_id code
  insist is_the_master || die 'the master has changed'
  insist read_info || die 'the master does not answer'
  old_id=$(field "$info" master_replid)
  insist hold_back_replicas || die 'a replica does not answer'

  # The replicas can't reconnect until the master has the new data, so they stay held back.
  # Clients are disconnected, or those in BLPOP would get the error UNBLOCKED.
  # A full master of Redis 7.2 or older refuses transactions, but `freeze` has lifted maxmemory.
  echo state=replacing
  printf '%s\n' MULTI 'CLIENT KILL TYPE normal' "REPLICAOF $SOURCE 6379" \
    'CLIENT KILL TYPE replica' EXEC | redis "$LOCALHOST" > /dev/null
  insist hold_back_replicas
  wait_for_sync "$old_id"
  code=$?
  until stop_replicating; do
    sleep "$BUSY_SECONDS"
  done
  [ "$code" != 0 ] || return 0
  mark_if_emptied
  die "the master could not copy the backup; see the log of $POD_NAME"
}

# Every member has the data on its disk, and Sentinel could promote any replica.
is_healthy() {
  local member
  for member in $MEMBERS; do
    info=$(redis_info "$member") || return 1
    ! has "$info" aof_rewrite_in_progress:1 && ! has "$info" aof_rewrite_scheduled:1 || return 1
    is_master "$info" || { is_linked "$info" && ! is_held_back "$info"; } || return 1
  done
}

wait_until_healthy() {
  # shellcheck disable=SC2034 # for `retry`: this wait may be long
  local RETRY_SECONDS="$BUSY_SECONDS"
  retry "$CATCH_UP_SECONDS" is_healthy
}

main() {
  exec 8> /run/redis/restore.lock
  insist flock -n 8 || die 'another restore is running'
  insist is_source_up || die "the master can't reach the helper pod: $(ask_source PING)"
  insist is_the_master || die 'the master has changed'
  if is_single_server; then
    insist set_source_password || die 'the server does not answer'
  fi
  freeze
  echo state=frozen
  wait_for_order || die 'the connection to the command line was lost'
  replace
  # Until the new data is on its disk, a single server would restart with the old data, and lose
  # any write that it had accepted meanwhile.
  if is_single_server; then
    wait_until_healthy || die "the server can't write the data to its disk"
  fi
  thaw
  flock -u 8
  echo state=replaced
  wait_until_healthy || die 'a member has not caught up'
}

# In a separate process, which finishes even if the runtime kills this one with the connection.
trap '' HUP INT PIPE
exec 7<&0
main <&7 &
wait $!
