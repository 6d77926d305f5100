# Sourced by: init-from-backup.sh.
# Changes:    nothing by itself. restore_volume copies the backup from the restore Job (at RESTORE)
#             to this pod's volume.
. /etc/redis/server.sh

# A separate directory, so that init.sh never finds a partial backup.
readonly STAGING=/data/restore
readonly REMINDER_SECONDS=60

run_init() {
  cd /
  rm -rf "$STAGING"
  exec sh /etc/redis/init.sh
}

has_synced_or_exited() {
  has_synced || ! is_server_running
}

fetch_backup() {
  # shellcheck disable=SC2034 # for `retry`: this wait may be long
  local RETRY_SECONDS="$BUSY_SECONDS"
  case $RESTORE in
    *SERVICE_HOST*) die "the Service of the restore Job is missing: $RESTORE" ;;
  esac
  log 'waiting for the backup from the restore Job'
  start_replica "$RESTORE"
  until retry "$REMINDER_SECONDS" has_synced_or_exited; do
    log "still waiting. If the Job has ended, delete it and apply again. $(last_warnings)"
  done
  stop_replicating
}

# member_setting DIRECTIVE
member_setting() {
  sed -n "s/^$1 //p" /etc/redis/redis.conf
}

# As master, this member would evict the keys that do not fit. The Job can't check this: while a
# rollout is stuck, this pod may still have an earlier maxmemory.
require_room() {
  local used limit
  [ "$(member_setting maxmemory-policy)" != noeviction ] || return 0
  limit=$(member_setting maxmemory)
  case $limit in
    *mb) limit=$((${limit%mb} << 20)) ;;
  esac
  used=$(private_used_memory) || die "the server with the backup has exited: $(last_warnings)"
  [ "$used" -gt "$limit" ] || return 0
  stop_server
  die "the backup needs $((used >> 20)) MiB, and maxmemory is $((limit >> 20)) MiB, so keys would" \
    'be evicted. Raise the memory limit.'
}

is_aof_finished() {
  local info
  info=$(private INFO persistence)
  has "$info" aof_last_bgrewrite_status:err ||
    { has "$info" aof_enabled:1 && ! is_writing_aof "$info"; }
}

# Writes the data in the format that this member loads at startup. It is flushed first, so that a
# power cut leaves all of it or nothing.
write_backup() {
  if [ "$PERSISTENCE" = aof ]; then
    [ "$(private_slow CONFIG SET appendonly yes)" = OK ] && wait_for is_aof_finished &&
      has "$(private INFO persistence)" aof_last_bgrewrite_status:ok &&
      stop_server && sync appendonlydir/* appendonlydir && mv appendonlydir /data
  else
    [ "$(private_slow SAVE)" = OK ] && stop_server && sync dump.rdb && mv dump.rdb /data
  fi
}

restore_volume() {
  rm -rf "$STAGING"
  mkdir "$STAGING" && cd "$STAGING" || exit 1
  fetch_backup || die "could not fetch the backup: $(last_warnings)"
  require_room
  write_backup || die "could not write the backup: $(last_warnings)"
  log 'the backup is on the volume'
}
