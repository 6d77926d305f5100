# Sourced by: startup.sh, and the scripts that watch the disk.
# Changes:    nothing by itself. This is what the scripts know about the append-only file (AOF).
# With appendonly on, Redis ignores dump.rdb at startup. No script of this ConfigMap deletes one.
. /etc/redis/aof-file.sh

# After a full sync the data is only in memory until Redis has rewritten the AOF. Redis has the
# first file while it does that. It has none between failed attempts, so we keep the second.
AOF_REWRITING=/data/appendonlydir/temp-appendonly.aof.incr
AOF_STALLED=/data/aof-stalled

# Prints the mtime of LAST_WRITE, or else of the AOF, in seconds since 1970, or 0.
last_write() {
  local file="$LAST_WRITE"
  [ -e "$file" ] || file=$(data_file)
  date -r "$file" +%s 2> /dev/null || echo 0
}

# Runs just before Redis starts. Redis will load what the disk has, so the markers are obsolete.
prepare_disk() {
  rm -f "$AOF_REWRITING" "$AOF_STALLED"
  prepare_aof "$(data_file)"
}

is_rewriting() {
  has "$1" aof_rewrite_in_progress:1 || has "$1" aof_rewrite_scheduled:1
}
