#!/bin/sh
# Called by: Kubernetes, as the first container of a backup. upload.sh follows.
# Changes:   writes ARCHIVE and /backup/loaded. backup.sh copies and test-loads one shard after
#            another, so the files are not from one moment.
# The archive begins with INDEX, which has a line for each shard: FILE USED_MEMORY SLOTS. As one
# file, a backup is either complete or absent.
# The Job sets MEMBERS to all members in order, SHARD_SIZE of them for each shard.
. /etc/redis/job.sh
. /etc/redis/engine.sh

readonly ARCHIVE=/backup/dump.tar
readonly INDEX=shards.txt
readonly BLOCK=512
readonly SETTLE_SECONDS=20
# shellcheck disable=SC2034 # for `redis` and `retry`: no failover is waiting for these replies
REPLY_SECONDS=5 RETRY_SECONDS=1

fail() {
  die "No backup: $*"
}

# members_of SHARD
members_of() {
  echo "$MEMBERS" | cut -d ' ' -f "$(($1 * SHARD_SIZE + 1))-$((($1 + 1) * SHARD_SIZE))"
}

# describe_shard SHARD: prints its line of INDEX. Nothing if it has no slots, or moves some.
describe_shard() {
  local master memory
  master=$(MEMBERS=$(members_of "$1") current_master)
  [ -n "$master" ] && is_still "$master" || return
  memory=$(field "$(redis "$master" INFO memory | tr -d '\r')" used_memory)
  redis "$master" CLUSTER NODES |
    awk -v start="shard$1.rdb ${memory:-0}" -f /etc/redis/index-line.awk
}

# write_index FILE: fails unless each slot is in exactly one shard.
write_index() {
  local shard
  for shard in $(seq 0 $((MEMBER_COUNT / SHARD_SIZE - 1))); do
    describe_shard "$shard"
  done > "$1"
  cut -d ' ' -f 3 "$1" | tr , '\n' | sort -n |
    awk -F - '$1 != expected + 0 { gaps++ } { expected = $NF + 1 }
      END { exit gaps || expected != 16384 }'
}

# read_slots FILE
read_slots() {
  retry "$SETTLE_SECONDS" write_index "$1" ||
    fail 'slots are moving or half moved, or a shard has no master; run status to see why'
}

# append FILE: moves it into the archive. BusyBox's tar can't append, so this cuts off the end mark.
append() {
  local blocks=$((1 + ($(stat -c %s "$1") + BLOCK - 1) / BLOCK))
  tar -cf - "$1" | head -c $((blocks * BLOCK)) >> "$ARCHIVE" || fail 'the scratch volume is full'
  rm "$1"
}

main() {
  local started_at file keys total=0
  prepare_job
  cd /backup || exit 1
  started_at=$(now)
  read_slots "$INDEX"
  cut -d ' ' -f 1,3 "$INDEX" > before
  append "$INDEX"
  # shellcheck disable=SC2013 # one name per word
  for file in $(cut -d ' ' -f 1 before); do
    log "writing $file"
    MEMBERS=$(members_of "$(echo "$file" | tr -cd 0-9)") sh /etc/redis/backup.sh &
    wait $! || exit 1
    read -r keys _ < loaded
    total=$((total + keys))
    mv dump.rdb "$file"
    append "$file"
  done
  head -c $((2 * BLOCK)) /dev/zero >> "$ARCHIVE"
  [ "$(tar -tf "$ARCHIVE" | sed 1d)" = "$(cut -d ' ' -f 1 before)" ] ||
    fail 'the archive is damaged'

  # Keys that moved in between would be in two files, or in none.
  read_slots after
  [ "$(cut -d ' ' -f 1,3 after)" = "$(cat before)" ] || fail 'slots have moved during the backup'
  echo "$total $started_at" > loaded
}

main
