#!/bin/sh
# Called by: Helm, as the last hook before it replaces another chart's servers with this release.
# Changes:   copies the old master's data to the volume of member 0 while clients keep writing. Then
#            fences every old server, which makes it reject writes, and copies the rest.
#            If it fails, it lifts the fence. If it is killed, a person must run LIFT_COMMAND.
#
# The fence is FENCE added to min-replicas-to-write. CLIENT PAUSE would end by itself, and Sentinel
# takes it for a crash. Replicas are fenced too, because a stopping master may have one promoted.
# shellcheck disable=SC1091,SC2154,SC3043 # the other files are in the ConfigMap; `local`
. /etc/redis/job.sh
. /etc/redis/server.sh

# A separate directory, so that init.sh never finds a partial copy.
readonly STAGING=/data/adopt

readonly PATIENCE_SECONDS=20
# shellcheck disable=SC2034 # for `redis`
REPLY_SECONDS=5

# --- The old servers

# all_old COMMAND...: runs it with each server as its last argument, even after a failure.
all_old() {
  local server status=0
  for server in $OLD_SERVERS; do
    "$@" "$server" || status=1
  done
  return "$status"
}

# Sets `master` and `master_info`, or `problem`. A silent server could be a second master.
find_master() {
  local server info
  master=''
  for server in $OLD_SERVERS; do
    # This also fails before Redis 7, where a Lua script may write through the fence.
    if ! info=$(redis_info "$server"); then
      problem="$server does not answer as Valkey or Redis 7+: $(echo "$info" | head -n 1)"
      return 1
    elif is_master "$info"; then
      problem="both $master and $server are masters"
      [ -z "$master" ] || return 1
      master=$server
      master_info=$info
    fi
  done
  problem='no old server is a master'
  [ -n "$master" ]
}

# read_number SERVER DIRECTIVE
read_number() {
  redis "$1" CONFIG GET "$2" | grep -xE '[0-9]+'
}

# A lag of 0 turns min-replicas-to-write off.
can_fence() {
  local lag
  lag=$(read_number "$1" min-replicas-max-lag) && [ "$lag" -gt 0 ]
}

is_fenced() {
  local minimum
  minimum=$(read_number "$1" min-replicas-to-write) && [ "$minimum" -ge "$FENCE" ]
}

# set_fence AMOUNT SERVER: the remainder is the server's own setting.
set_fence() {
  local minimum
  minimum=$(read_number "$2" min-replicas-to-write) || return 1
  redis_ok "$2" CONFIG SET min-replicas-to-write $((minimum % FENCE + $1))
}

lift_fence() {
  trap '' TERM
  if all_old set_fence 0; then
    log 'lifted the fence: the old master accepts writes again'
  else
    log "could not lift the fence on every old server. Run: $LIFT_COMMAND"
  fi
}

# --- The copy

has_copy() {
  local info
  # Otherwise it would ask for the data again and again, and each time the old master would fork.
  if grep -sqE 'Failed trying to load|Unable to AUTH|aborted replication' server.log; then
    die "this release can't load the data: $(last_warnings)"
  fi
  info=$(private INFO)
  ! has "$info" aof_last_bgrewrite_status:err || die "can't write the copy: $(last_warnings)"
  is_linked "$info" && ! is_writing_aof "$info"
}

has_caught_up() {
  local info
  info=$(private INFO)
  has "$info" "master_replid:$(field "$master_info" master_replid)" || return 1
  has_offset "$info" "$(field "$master_info" master_repl_offset)" || return 1
  ! is_writing_aof "$info" || return 1
  # SHUTDOWN does not report a failure to write the rest of the AOF.
  [ "$PERSISTENCE" != aof ] || has "$info" aof_buffer_length:0
}

check_copy() {
  local used
  used=$(private_used_memory) || die 'the server with the copy has exited'
  [ "$used" -lt "$ROOM" ] ||
    die "the data needs $((used >> 20)) MiB, and $((ROOM >> 20)) MiB fit. Raise the memory limit."
  has "$(private INFO stats)" unexpected_error_replies:0 ||
    die "this release can't run some writes of the old master: $(last_warnings)"
}

start_copy() {
  log "copying from $master"
  mkdir "$STAGING" && cd "$STAGING" || exit 1
  # The old Sentinels would block on a name that does not resolve. A rewrite would prolong the stop.
  start_server "replicaof $master 6379" 'repl-diskless-load swapdb' \
    "replica-announce-ip $LOCALHOST" 'auto-aof-rewrite-percentage 0' \
    "$(grep '^appendonly ' /etc/redis/redis.conf)"
  wait_for has_copy || die "too little memory, or unreadable data: $(last_warnings)"
}

# keep_copy SHUTDOWN_OPTION FILE
keep_copy() {
  [ -z "$(private_slow SHUTDOWN "$1")" ] && wait "$server_pid" || return 1
  find "$2" -exec sync {} + || return 1
  all_old is_fenced || die 'an old server has restarted, or its fence was lifted'
  touch /data/lock || return 1 # or the member would take the copy for another chart's data
  mv "$2" /data && sync /data
}

finish_copy() {
  if [ "$PERSISTENCE" = aof ]; then
    keep_copy NOSAVE appendonlydir
  else
    keep_copy SAVE dump.rdb
  fi
}

main() {
  local keys
  prepare_job
  if [ -e /data/sentinel ] || [ -e /data/appendonlydir ] || [ -e /data/dump.rdb ]; then
    die 'the volume of member 0 is not new'
  fi
  RETRY_SECONDS=1 retry "$PATIENCE_SECONDS" find_master || die "$problem"
  all_old can_fence || die 'every old server needs CONFIG, and a min-replicas-max-lag above 0'
  start_copy
  check_copy

  log 'fencing the old servers. If the upgrade fails, roll it back, and lift the fence with:'
  printf '%s\n' "$LIFT_COMMAND" >&2
  trap lift_fence EXIT
  all_old set_fence "$FENCE" || die 'could not fence every old server'
  find_master || die "$problem"
  retry "$PATIENCE_SECONDS" has_caught_up || die "could not catch up: $(last_warnings)"
  check_copy
  keys=$(private_key_count)
  finish_copy || die "can't write the copy: $(last_warnings)"
  rm -rf "$STAGING"
  log "$keys keys are on the volume of member 0"
  trap - EXIT
}

main
