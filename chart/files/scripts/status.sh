#!/bin/sh
# Called by: operators, in any pod. Shows every member's copy, and which to take without a master.
# Usage:     status.sh [--fields]: for the command line, which gets key=value instead of commands
# Changes:   nothing.
. /etc/redis/library.sh

# Each member is one line, with these columns. The first five are shown.
#   $1 pod   $2 role   $3 keys   $4 last write   $5 disk_state
#   $6 last write in seconds, 0 if unknown       $7 replication id   $8 replication offset

# pod_at ADDRESS
pod_at() {
  list_members | awk -v host="$1" -v name="${POD_NAME%-*}" '$0 == host { print name "-" NR - 1 }'
}

describe() {
  local info role=down keys=- disk time=- replication=''
  if info=$(redis_info "$1"); then
    role=replica
    is_master "$info" && role=master
    is_loading "$info" && role=loading
    keys=$(key_count "$info")
    is_linked "$info" ||
      replication="$(field "$info" master_replid) $(field "$info" slave_repl_offset)"
  fi
  disk=$(disk_report "$1")
  disk=${disk:-unknown 0}
  ! has "$disk" incomplete || disk='incomplete 0' # memory may be newer than the file
  [ "${disk#* }" = 0 ] || time=$(date -u -d "@${disk#* }" +%FT%TZ)
  echo "$(pod_at "$1") $role $keys $time $disk $replication"
}

# Offsets are exact, but only comparable between replicas that lost the same master and have not
# restarted since. One that is behind is stale, however new its file is.
mark_stale() {
  sort -k 8,8nr | awk '
    $8 > best[$7] { best[$7] = $8 }
    $2 == "replica" && $8 < best[$7] { $2 = "stale" }
    { print }' | cut -d ' ' -f 1-6
}

# Reads the lines newest first, and skips those that are clearly older than the first candidate.
# A candidate runs and has keys. It may call itself master, if a failover was aborted halfway.
print_advice() {
  awk -v master="$(pod_at "$(current_master)")" -v tie="$TIE_SECONDS" -v fields="$*" '
    !master { stop = "Too few Sentinels agree" }
    $2 == "loading" || $2 == "master" && $1 == master { stop = $1 " is " $2 }
    copies && $6 && $6 < newest - tie { next }
    $2 == "down" && $1 != master && $5 != "empty" { down = down " " $1 }
    $2 ~ /replica|master/ && $3 {
      if (!copies++) newest = $6
      commands = commands "\n  kubectl exec " $1 " -- sh /etc/redis/choose-copy.sh"
    }
    END {
      if (stop) { print (fields ? "wait=" stop : stop ": choose nothing now."); exit }
      print "The last master was " master "."
      if (down) print "WARNING: down, and may be newer:" down ". Fix that first if you can."
      if (fields) print "newest=" copies
      else if (!copies) print "No running copy. See the logs."
      else if (copies == 1) print "Take the newest running copy:" commands
      else print "TIE: no copy is clearly newest. Compare KEYS, run ONE of:" commands
    }'
}

members=$(in_parallel "$MEMBERS" describe | mark_stale | sort)
printf '%-20s %-8s %10s  %-21s %s%.0s\n' POD REDIS KEYS 'LAST WRITE' 'COPY ON DISK' '' $members
echo "$members" | sort -k 6,6nr | print_advice "$@"
