# Sourced by: the scripts that start a server in a group of several, such as init.sh.
# Changes:    nothing by itself. This adds to container.sh what lets members compare their disks.
. /etc/redis/container.sh
. "/etc/redis/$PERSISTENCE.sh"

# Without chmod, a server can't save who the master is. Without a set mtime, old data looks new.
# Only a file's owner may do either, so this tries a new file: the others may be an earlier user's.
check_volume() {
  local file=volume-check
  rm -f "$file"
  touch "$file" || return 0 # the volume is full, which must not keep a member down
  if ! { chmod 600 "$file" && touch -d @0 "$file"; }; then
    cannot_start 'the volume refuses chmod or setting file times: use another StorageClass'
  fi
  rm -f "$file"
}

recover_from_last_run() {
  # Safety: after a crash, we could be promoted on what was read from the previous process.
  [ ! -e "$REDIS_CONF" ] || sleep "$NOTICE_SECONDS"
  rm -f "$REDIS_CONF" "$STOPPING"
  delete_temporary_files
  check_volume

  # A repair changes the mtime of the data file, and old data would look new. LAST_WRITE keeps the
  # original mtime (0 on a new disk) until the disk has current data again.
  touch -d "@$(last_write)" "$LAST_WRITE"
}
