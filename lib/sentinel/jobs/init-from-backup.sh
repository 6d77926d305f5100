#!/bin/sh
# Called by: Kubernetes, as the command of the container "redis" in a release with a restore.
# Changes:   if no member has data, and only then, the member that the Sentinels report copies the
#            backup from the restore Job to its volume. Then runs init.sh.
. /etc/redis/startup.sh
. /etc/redis/disk.sh
. /etc/redis/fetch-backup.sh

# reason_to_wait MASTER: prints nothing if all other members are up and empty.
reason_to_wait() {
  local member info
  if [ -z "$1" ]; then
    echo 'the Sentinels do not agree on a master, or too few of them are up'
    return
  fi
  for member in $OTHERS; do
    info=$(redis_info "$member")
    if [ "$(key_count "$info")" != 0 ] || is_loading "$info" || is_master "$info"; then
      echo "$member has data, which a backup never replaces; see /etc/redis/README"
    elif ! has_priority_zero "$info"; then
      echo "$member is not waiting as an empty replica yet"
    fi
  done
}

# Fails if another member is the master. An empty member must not reach init.sh as the master,
# because it would start the release without the backup.
wait_for_turn() {
  local master reason logged=''
  while true; do
    master=$(current_master)
    [ "${master:-$SELF}" = "$SELF" ] || return 1
    reason=$(reason_to_wait "$master")
    [ -n "$reason" ] || return 0
    [ "$reason" = "$logged" ] || log "waiting: $reason"
    logged=$reason
    sleep "$BUSY_SECONDS"
  done
}

# Without persistence nothing replaces the file, and each restart would bring the old data back.
delete_once_loaded() {
  local info
  exec 9>&- # init.sh waits for this lock
  until info=$(local_info) && ! is_loading "$info"; do
    sleep "$BUSY_SECONDS"
  done
  rm -f /data/dump.rdb
}

main() {
  [ "$(disk_state)" = empty ] || run_init
  prepare_container /data
  # Again, because a previous pod may have written until it released the lock.
  [ "$(disk_state)" = empty ] || run_init
  wait_for_turn || run_init
  restore_volume
  if [ "$PERSISTENCE" != aof ] && ! member_setting save | grep -q '[0-9]'; then
    delete_once_loaded &
  fi
  run_init
}

main
