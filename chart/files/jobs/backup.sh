#!/bin/sh
# Called by: Kubernetes, as the first container of a backup. upload.sh follows.
# Changes:   writes /backup/dump.rdb and /backup/loaded. Only reads from the release: a private
#            Redis replicates from a member and saves its data, and a second one loads the file.
# This container has the Redis password, and no access to the store.
. /etc/redis/job.sh
. /etc/redis/server.sh

# The Job sets SYNC_TIMEOUT_SECONDS, which depends on the memory limit.
readonly SILENCE_SECONDS=20

readonly COUNT_TYPES="
  local counts, words = {}, {}
  for database in redis.call('INFO', 'keyspace'):gmatch('db(%d+):') do
    redis.call('SELECT', database)
    local page = { '0' }
    repeat
      page = redis.call('SCAN', page[1], 'COUNT', 1000)
      for _, key in ipairs(page[2]) do
        local kind = redis.call('TYPE', key).ok
        counts[kind] = (counts[kind] or 0) + 1
      end
    until page[1] == '0'
  end
  for kind, count in pairs(counts) do words[#words + 1] = count .. ' ' .. kind end
  return table.concat(words, ', ')"

fail() {
  die "No backup: $*"
}

# print_offset HOST MASTER: prints "OFFSET HOST" for a replica that is connected to that master. A
# replica of a master that was replaced has stale data.
print_offset() {
  local info
  info=$(redis_info "$1")
  if is_linked "$info" && has "$info" "master_host:$2"; then
    echo "$(field "$info" slave_repl_offset) $1"
  fi
}

# Prints the replica with the most writes, which spares the master a fork, or else the master.
choose_source() {
  local master member
  master=$(current_master)
  for member in $MEMBERS; do
    print_offset "$member" "$master" &
  done | sort -nr | awk 'NR == 1 { print $2 }' | grep . || running_master
}

is_answering() {
  case $(redis "$1" PING) in
    PONG | LOADING* | MASTERDOWN*) true ;;
    *) false ;;
  esac
}

# sync_from HOST
sync_from() {
  local answered_at deadline=$(($(now) + SYNC_TIMEOUT_SECONDS))
  answered_at=$(now)
  log "copying $1"
  start_replica "$1"
  until has_synced; do
    is_server_running || fail "$(last_warnings)"
    ! is_answering "$1" || answered_at=$(now)
    [ $(($(now) - answered_at)) -lt "$SILENCE_SECONDS" ] || fail "$1 stopped answering"
    [ "$(now)" -lt "$deadline" ] ||
      fail "$1 did not send its data within $SYNC_TIMEOUT_SECONDS seconds. $(last_warnings)"
    sleep "$RETRY_SECONDS"
  done
  # Stop at once: a master counts this replica for min-replicas-to-write while it is in sync.
  stop_replicating || fail "$(last_warnings)"
}

save() {
  [ "$(private_slow EXISTS cdk8s-redis-ha:copy)" = 0 ] ||
    fail 'a copy into the release has not finished, so keys are missing'
  ! private_slow FUNCTION LIST LIBRARYNAME unfinished_restore | grep -qx unfinished_restore ||
    fail 'a restore has not finished, so keys are missing'
  [ "$(private_slow SAVE)" = OK ] || fail "$(last_warnings)"
}

# test_restore KEYS
test_restore() {
  local loaded
  start_server "replicaof $NO_MASTER"
  wait_for has_loaded || fail "the file fails to load: $(last_warnings)"
  loaded=$(private_key_count)
  [ "$loaded" = "$1" ] || fail "the file has $loaded keys, but Redis had $1"
  log "saved and loaded $loaded keys: $(private_slow EVAL "$COUNT_TYPES" 0)"
  stop_server
}

main() {
  local started_at source keys
  prepare_job
  cd /backup || exit 1
  started_at=$(now)
  source=$(await_network choose_source) ||
    fail 'no member is the master or in sync with it.' \
      "The first member says: $(redis "${MEMBERS%% *}" ROLE | head -n 1)"
  sync_from "$source"
  save
  keys=$(private_key_count)
  stop_server
  test_restore "$keys"
  echo "$keys $started_at" > /backup/loaded
}

main
