#!/bin/sh
# Called by: `backup download`, `restore` and `promote`, in a member, after library.sh.
# Changes:   prints a snapshot of this pod's Redis. The server may write it to DUMP first, where it
#            stays only if the release keeps snapshots. Otherwise, DUMP is afterward what it was.

DUMP=/data/dump.rdb
# A second name for a user's DUMP. It is unique, because a pod that was killed may have left one.
USERS_DUMP=$DUMP.before-download-$(date -u +%FT%H-%M-%SZ)
DUMP_LOCK=/run/redis/dump.lock
START_SECONDS=600
# shellcheck disable=SC2034 # for `redis` and `retry`: a fork can be slow
REPLY_SECONDS=30 RETRY_SECONDS=$BUSY_SECONDS

wait_until_not_saving() {
  until has "$(redis_info "$LOCALHOST")" rdb_bgsave_in_progress:0; do
    sleep "$BUSY_SECONDS"
  done
}

# BGSAVE is refused while another child process runs, and by a replica that serves no stale data.
start_saving() {
  inode=$(stat -c %i "$DUMP" 2> /dev/null)
  reply=$(redis "$LOCALHOST" BGSAVE)
  case $reply in
    *MASTERDOWN*) reply=$(save_stale_data) ;;
  esac
  case $reply in
    *'Background saving started'*) ;;
    *) false ;;
  esac
}

# One process sends all three, so that a lost connection cannot leave the setting on.
save_stale_data() {
  printf '%s\n' 'CONFIG SET replica-serve-stale-data yes' BGSAVE \
    'CONFIG SET replica-serve-stale-data no' | redis "$LOCALHOST"
}

# The server never writes into DUMP, but renames a new file to it (Valkey 9.1, rdbSave in
# src/rdb.c), so a hard link keeps the old one. A volume without hard links needs a copy.
link_or_copy() {
  ln "$1" "$2" 2> /dev/null || cp -p "$1" "$2"
}

keep_users_dump() {
  wait_until_not_saving # a user's own BGSAVE
  if [ -e "$DUMP" ] && ! link_or_copy "$DUMP" "$USERS_DUMP"; then
    rm -f "$USERS_DUMP"
    die "the volume has no room to keep $DUMP beside a new snapshot"
  fi
  trap put_back_users_dump EXIT
}

put_back_users_dump() {
  trap - EXIT
  if [ ! -e "$USERS_DUMP" ]; then
    rm -f "$DUMP"
  elif [ "$USERS_DUMP" -ef "$DUMP" ]; then
    rm "$USERS_DUMP"
  else
    mv "$USERS_DUMP" "$DUMP"
  fi
}

# Makes a new snapshot the standard input.
open_snapshot() {
  retry "$START_SECONDS" start_saving || die 'the server did not start a snapshot'
  wait_until_not_saving
  [ "$(stat -c %i "$DUMP" 2> /dev/null)" != "$inode" ] || die 'the snapshot failed; see the log'
  exec < "$DUMP"
}

save_and_print() {
  # Another download would take this one's snapshot for the user's file.
  exec 9> "$DUMP_LOCK"
  flock 9 || die "cannot lock $DUMP_LOCK"
  case $(redis "$LOCALHOST" CONFIG GET save) in
    save)
      keep_users_dump
      open_snapshot
      put_back_users_dump
      ;;
    save*) open_snapshot ;;
    *) die 'the server did not say whether it keeps snapshots' ;;
  esac
  exec 9>&-
  cat
}

# Valkey streams an old format to its CLI, and fails if a hash field has an expiry. A replica
# without a master streams nothing.
if [ "$SERVER" = valkey-server ] || has "$(redis_info "$LOCALHOST")" master_link_status:down; then
  # In a separate process, which cleans up even if the connection is lost.
  trap '' HUP INT
  save_and_print &
  wait $!
else
  "$CLI" $CLI_OPTIONS --rdb -
fi
