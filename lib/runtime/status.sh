#!/bin/sh
# Called by: operators, in any pod. Shows every member's copy, and which to take without a master.
# Changes:   nothing.
. /etc/redis/library.sh

# describe HOST: prints pod, role, keys, last write, state of the disk; then, for ranking, the last
# write in seconds, and the replication id and offset.
describe() {
  local position info role=down keys=- disk time=- replication=''
  position=$(list_members | grep -nxF "$1")
  if info=$(redis_info "$1"); then
    role=replica
    is_master "$info" && role=master
    is_loading "$info" && role=loading
    keys=$(key_count "$info")
    is_linked "$info" ||
      replication="$(field "$info" master_replid) $(field "$info" slave_repl_offset)"
  fi
  # From report-disk.sh. Any client can name itself, so only a local one counts.
  disk=$(ask 26379 "$1" CLIENT LIST | sed -n 's/.* addr=127.0.0.1:.* name=disk:\([^ ]*\).*/\1/p')
  disk=${disk:-unknown:0}
  [ "${disk#*:}" = 0 ] || time=$(date -u -d "@${disk#*:}" +%FT%TZ)
  echo "${POD_NAME%-*}-$((${position%%:*} - 1)) $role $keys $time ${disk%:*} ${disk#*:}" \
    "$replication"
}

# Among replicas that lost the same master, the offset tells exactly which ones lack writes. That
# beats the time of a file, which is also new after a full sync.
mark_stale() {
  sort -k 8,8nr | awk '
    $8 > best[$7] { best[$7] = $8 }
    $2 == "replica" && $8 < best[$7] { $2 = "stale" }
    { print }' | cut -d ' ' -f 1-6
}

# Reads the lines of `describe`, newest first. Only a running replica with keys can be taken.
print_advice() {
  awk -v tie="$TIE_SECONDS" '
    $2 == "master" || $2 == "loading" { stop = $1 " is " $2 ": choose nothing now." }
    copies && $6 && $6 < newest - tie { next }
    $2 == "down" && $5 != "empty" { note = note "WARNING: " $1 " is down and may be newer.\n" }
    $2 == "replica" && $3 {
      if (!copies++) newest = $6
      commands = commands "\n  kubectl exec " $1 " -- sh /etc/redis/choose-copy.sh"
    }
    END {
      if (stop) print stop
      else if (!copies) print note "No running copy to take. See the logs."
      else if (copies == 1) print note "Take the newest running copy:" commands
      else print note "TIE: no copy is clearly newest. Compare KEYS, run ONE of:" commands
    }'
}

members=$(in_parallel "$MEMBERS" describe | mark_stale | sort)
printf '%-20s %-8s %10s  %-21s %s%.0s\n' POD REDIS KEYS 'LAST WRITE' 'COPY ON DISK' '' $members
echo "$members" | sort -k 6,6nr | print_advice
