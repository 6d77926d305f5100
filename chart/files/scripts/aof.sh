# Sourced by: startup.sh, and the scripts that watch the disk.
# Changes:    nothing by itself. This is what the scripts know about the append-only file (AOF).
# With appendonly on, Redis ignores dump.rdb at startup. No script of this ConfigMap deletes one.

# After a full sync the data is only in memory until Redis has rewritten the AOF. Redis has the
# first file while it does that. It has none between failed attempts, so we keep the second.
AOF_REWRITING=/data/appendonlydir/temp-appendonly.aof.incr
AOF_STALLED=/data/aof-stalled

# The newest part of the AOF, or a path that does not exist. It runs no program, because an idle
# pod calls it every few seconds.
data_file() {
  local file newest
  for file in /data/appendonlydir/*.incr.aof; do
    [ "${newest-}" -nt "$file" ] || newest=$file
  done
  echo "$newest"
}

# Prints the mtime of LAST_WRITE, or else of the AOF, in seconds since 1970, or 0.
last_write() {
  local file="$LAST_WRITE"
  [ -e "$file" ] || file=$(data_file)
  date -r "$file" +%s 2> /dev/null || echo 0
}

# Runs just before Redis starts. Redis will load what the disk has, so the markers are obsolete.
prepare_disk() {
  rm -f "$AOF_REWRITING" "$AOF_STALLED"
  trim_zeros "$(data_file)"
}

# A power cut can leave zeros at the end of the file, and most versions then refuse to start.
# An intact file ends in a newline. Redis itself drops a last command that is cut short.
trim_zeros() {
  local zeros
  if [ -s "$1" ] && tail -c 1 "$1" | od -An -tx1 | grep -q 00; then
    zeros=$(tr -c '\0' '\n' < "$1" | tr '\0' 0 | tail -n 1 | wc -c)
    log "removing $zeros zero bytes from the end of $1"
    truncate -s $(($(stat -c %s "$1") - zeros)) "$1"
  fi
}

is_rewriting() {
  has "$1" aof_rewrite_in_progress:1 || has "$1" aof_rewrite_scheduled:1
}
