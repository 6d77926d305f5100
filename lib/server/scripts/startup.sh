# Sourced by: the scripts that start a server in a group of several, such as init.sh.
# Changes:    nothing by itself. This adds to container.sh what lets members compare their disks.
. /etc/redis/container.sh
. "/etc/redis/$PERSISTENCE.sh"

recover_from_last_run() {
  # Safety: after a crash, we could be promoted on what was read from the previous process.
  [ ! -e "$REDIS_CONF" ] || sleep "$NOTICE_SECONDS"
  rm -f "$REDIS_CONF" "$STOPPING"
  delete_temporary_files

  # A repair changes the mtime of the data file, and old data would look new. LAST_WRITE keeps the
  # original mtime (0 on a new disk) until the disk has current data again.
  touch -d "@$(last_write)" "$LAST_WRITE"
}
