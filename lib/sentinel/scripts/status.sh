#!/bin/sh
# Called by: operators, in any pod. Shows every member's copy, and which to take without a master.
# Usage:     status.sh [--fields]: for the command line, which gets key=value instead of commands
# Changes:   nothing.
. /etc/redis/library.sh

# pod_at ADDRESS
pod_at() {
  list_members | awk -v host="$1" -v name="${POD_NAME%-*}" '$0 == host { print name "-" NR - 1 }'
}

# describe HOST: prints pod, role, keys, last write, disk_state, last write in seconds (0 if
# unknown), replication ID and offset. The first five are shown.
describe() {
  local host="$1" info role=down keys=- disk time=- replication=''
  [ "$host" != "$SELF" ] || host=$LOCALHOST # works even without hairpin traffic
  if info=$(redis_info "$host"); then
    role=replica
    is_master "$info" && role=master
    is_loading "$info" && role=loading
    keys=$(key_count "$info")
    is_linked "$info" ||
      replication="$(field "$info" master_replid) $(field "$info" slave_repl_offset)"
  fi
  disk=$(disk_report "$host")
  disk=${disk:-unknown 0}
  ! has "$disk" incomplete || disk='incomplete 0' # memory may be newer than the file
  [ "${disk#* }" = 0 ] || time=$(date -u -d "@${disk#* }" +%FT%TZ)
  echo "$(pod_at "$1") $role $keys $time $disk $replication"
}

mark_stale() {
  sort -k 8,8nr | awk -f /etc/redis/mark-stale.awk
}

print_advice() {
  awk -v master="$(pod_at "$(current_master)")" -v tie_seconds="$TIE_SECONDS" -v fields="$*" \
    -f /etc/redis/advice.awk
}

members=$(in_parallel "$MEMBERS" describe | mark_stale | sort)
printf '%-20s %-8s %10s  %-21s %s%.0s\n' POD REDIS KEYS 'LAST WRITE' 'COPY ON DISK' '' $members
echo "$members" | sort -k 6,6nr | print_advice "$@"
