# Sourced by: the scripts that judge or watch this pod's disk, as disk.sh.
# Changes:    nothing by itself. This tells whether dump.rdb is a copy to start a master from.
. /etc/redis/snapshots.sh

# Prints complete, incomplete or empty. An append-only file from before appendonly was turned off
# may have newer data than dump.rdb.
disk_state() {
  if [ -e /data/appendonlydir ]; then
    echo incomplete
  elif [ -e /data/dump.rdb ]; then
    echo complete
  else
    echo empty
  fi
}

# reconcile_disk INFO
reconcile_disk() {
  local seconds
  seconds=$(field "$1" master_link_down_since_seconds)
  if [ "${seconds:--1}" -ge 0 ] && [ ! -e "$LAST_WRITE" ]; then
    touch -d "@$(($(now) - seconds))" "$LAST_WRITE"
  fi
  # If appendonly were turned on again, Redis would load the outdated file.
  if [ -e /data/appendonlydir ] && is_linked "$1"; then
    log 'synced with appendonly off: deleting the outdated append-only file'
    rm -rf /data/appendonlydir /data/aof-stalled
  fi
}
