#!/bin/sh
# Called by: `cdk8s-redis-ha backup download` and `restore`, in a member, after library.sh.
# Changes:   prints a snapshot of this pod's Redis. Valkey writes it to DUMP first, where it stays
#            only if the release keeps snapshots.

DUMP=/data/dump.rdb
START_SECONDS=600
# shellcheck disable=SC2034 # for `redis` and `retry`: a fork can be slow
REPLY_SECONDS=30 RETRY_SECONDS=$BUSY_SECONDS

# BGSAVE is refused while another child process runs.
start_saving() {
  inode=$(stat -c %i "$DUMP" 2> /dev/null)
  [ "$(redis "$LOCALHOST" BGSAVE)" = 'Background saving started' ]
}

save_and_print() {
  retry "$START_SECONDS" start_saving || die 'the server did not start a snapshot'
  until has "$(redis_info "$LOCALHOST")" rdb_bgsave_in_progress:0; do
    sleep "$BUSY_SECONDS"
  done
  [ "$(stat -c %i "$DUMP" 2> /dev/null)" != "$inode" ] || die 'the snapshot failed; see the log'
  exec < "$DUMP"
  [ "$(redis "$LOCALHOST" CONFIG GET save)" != save ] || rm "$DUMP"
  cat
}

# Valkey streams an old format to its CLI, and fails if a hash field has an expiry.
if [ "$SERVER" = valkey-server ]; then
  # In a separate process, which cleans up even if the connection is lost.
  trap '' HUP INT
  save_and_print &
  wait $!
else
  "$CLI" $CLI_OPTIONS --rdb -
fi
