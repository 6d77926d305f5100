#!/bin/sh
# Called by: operators, in any pod. Shows every member's copy, and which to take without a master.
# Usage:     status.sh [--fields]: for the command line, which gets key=value instead of commands
# Changes:   nothing.
. /etc/redis/library.sh

# pod_at ADDRESS
pod_at() {
  list_members | awk -v host="$1" -v name="${POD_NAME%-*}" '$0 == host { print name "-" NR - 1 }'
}

# The columns of `describe` by which its lines are sorted.
readonly BY_POD=1,1
readonly NEWEST_WRITE_FIRST=6,6nr
readonly HIGHEST_OFFSET_FIRST=8,8nr

# describe HOST: prints one line. last_write is in seconds, and 0 if it is unknown. Only a server
# without a link to a master gets the last two columns.
describe() {
  local host="$1" info report
  local pod role=down keys=- last_write_text=- disk last_write replid='' offset=''
  pod=$(pod_at "$host")
  [ "$host" != "$SELF" ] || host=$LOCALHOST # works even without hairpin traffic
  if info=$(redis_info "$host"); then
    role=replica
    is_master "$info" && role=master
    is_loading "$info" && role=loading
    keys=$(key_count "$info")
    if ! is_linked "$info"; then
      replid=$(field "$info" master_replid)
      offset=$(field "$info" slave_repl_offset)
    fi
  fi
  report=$(disk_report "$host")
  report=${report:-unknown 0}
  disk=${report% *}
  last_write=${report#* }
  [ "$disk" != incomplete ] || last_write=0 # memory may be newer than the file
  [ "$last_write" = 0 ] || last_write_text=$(date -u -d "@$last_write" +%FT%TZ)
  echo "$pod $role $keys $last_write_text $disk $last_write $replid $offset"
}

mark_stale() {
  sort -k "$HIGHEST_OFFSET_FIRST" | awk -f /etc/redis/mark-stale.awk
}

print_row() {
  printf '%-20s %-8s %10s  %-21s %s\n' "$@"
}

print_table() {
  print_row POD REDIS KEYS 'LAST WRITE' 'COPY ON DISK'
  sort -k "$BY_POD" | while read -r pod role keys last_write_text disk _; do
    print_row "$pod" "$role" "$keys" "$last_write_text" "$disk"
  done
}

print_advice() {
  sort -k "$NEWEST_WRITE_FIRST" |
    awk -v master="$(pod_at "$(current_master)")" -v tie_seconds="$TIE_SECONDS" -v fields="$*" \
      -f /etc/redis/advice.awk
}

members=$(in_parallel "$MEMBERS" describe | mark_stale)
echo "$members" | print_table
echo "$members" | print_advice "$@"
