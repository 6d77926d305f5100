# Sourced by: startup.sh, and the scripts that watch the disk.
# Changes:    nothing by itself. This is what the scripts know about the disk with appendonly off,
#             when Redis loads dump.rdb if there is one.

# Prints the time of the newest data in seconds since 1970, or 0. A replica that kept running has
# more than its snapshot: everything until it lost its master. Redis saves old data again when it
# exits, so a snapshot is no newer than LAST_WRITE.
last_write() {
  local info seconds
  info=$(local_info)
  seconds=$(field "$info" master_link_down_since_seconds)
  if is_master "$info" || is_linked "$info"; then
    now
  elif [ "${seconds:--1}" -ge 0 ]; then
    echo $(($(now) - seconds))
  else
    {
      date -r /data/dump.rdb +%s || echo 0
      date -r "$LAST_WRITE" +%s
    } 2> /dev/null | sort -n | head -n 1
  fi
}

# Redis replaces a snapshot atomically, so there is nothing to repair.
prepare_disk() {
  true
}

# A full sync arrives as dump.rdb, so there is nothing to rewrite.
is_rewriting() {
  false
}
