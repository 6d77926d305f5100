#!/bin/sh
# Called by: `cdk8s-redis-ha promote` or operators, in any pod of a standby whose primary is gone.
# Usage:     promote.sh [--two-masters] [--dry-run] [POD]
# Changes:   makes one member the master. Its data then OVERWRITES all other members.
# Prints:    pod= state= keys= as_of= for each member, warning=TEXT lines, and choice=POD.
#            The state of a member that has not synced since it started is that of its disk.
# Without POD it chooses only a copy that provably contains all others: every member responds, all
# have replicated the same history since they started, and there is no warning.
. /etc/redis/source.sh

# describe HOST: prints pod, host, state, keys, replication ID, offset, and the time of its data.
describe() {
  local info state replid=- offset=0 as_of=0
  if ! info=$(redis_info "$1"); then
    state=down
  elif is_loading "$info"; then
    state=loading
  elif is_master "$info"; then
    state=master
  elif is_linked "$info" || [ "$(field "$info" master_link_down_since_seconds)" -ge 0 ]; then
    state=synced
    replid=$(field "$info" master_replid)
    offset=$(field "$info" slave_repl_offset)
    as_of=$(field "$info" master_link_down_since_seconds)
    as_of=$(($(now) - ${as_of:-0}))
  else
    # It has not synced since it started, so its offset means nothing. See init-from-source.sh.
    set -- "$1" $(redis "$1" CONFIG GET proc-title-template | sed -n 's/.* disk //p')
    state=${2:-unknown}
    as_of=${3:-0}
  fi
  echo "$(pod_at "$1") $1 $state $(key_count "$info") $replid $offset $as_of"
}

# print_copies COPIES
print_copies() {
  local pod state keys as_of time
  echo "$1" | while read -r pod _ state keys _ _ as_of; do
    ! has 'down loading' "$state" || keys=-
    time=-
    [ "$as_of" = 0 ] || time=$(date -u -d "@$as_of" +%FT%TZ)
    echo "pod=$pod state=$state keys=$keys as_of=$time"
  done
}

# print_warnings HOST: what is wrong with a copy although it looks in sync.
print_warnings() {
  local info title count reason
  info=$(redis "$1" INFO | tr -d '\r')
  count=$(skipped_writes "$info")
  if [ -z "$count" ] || ! title=$(redis "$1" CONFIG GET proc-title-template); then
    echo "warning=$(pod_at "$1") did not say whether it has skipped writes. Run this again."
    return
  fi
  [ "$count" != 0 ] || # it may have restarted since
    count=$(skipped_writes "$(echo "$title" | tr ' ' '\n')")
  [ "${count:-0}" = 0 ] ||
    echo "warning=$(pod_at "$1") has skipped $count writes of the primary; see its log."
  reason=$(lack_of_room "$info")
  [ -z "$reason" ] ||
    echo "warning=$(pod_at "$1") is too small: $reason." \
      'Raise the memory limit when you remove "standby", or it evicts keys or rejects writes.'
}

# keep_all_keys HOST: until the pod is replaced, by one that may have more memory.
keep_all_keys() {
  [ -z "$(lack_of_room "$(redis "$1" INFO | tr -d '\r')")" ] ||
    redis_ok "$1" CONFIG SET maxmemory-policy noeviction
}

# certain_choice COPIES: prints a pod, or nothing. Equal IDs and offsets mean identical copies.
certain_choice() {
  echo "$1" | sort -k 6,6nr -k 1,1 | awk -f /etc/redis/certain-choice.awk
}

# objection COPIES POD
objection() {
  echo "$1" | awk -v chosen="$2" -f /etc/redis/objection.awk
}

# attach HOST MASTER
attach() {
  leave_standby "$1" && { [ "$1" = "$2" ] || redis_ok "$1" REPLICAOF "$2" 6379; } && return
  log "$(pod_at "$1") does not answer. It becomes a replica when it is back."
}

# promote HOST: await-takeover.sh then starts Sentinel, and reconcile.sh releases the replicas.
promote() {
  trap '' HUP INT PIPE # finish even if kubectl is interrupted
  in_parallel "$MEMBERS" set_epoch "$(now)" &
  in_parallel "$MEMBERS" keep_all_keys
  wait
  redis_ok "$1" REPLICAOF NO ONE || die "$(pod_at "$1") did not answer. Run this again."
  in_parallel "$MEMBERS" attach "$1"
}

# print_if_elected HOST: prints the pod if its Sentinel has seen an election. That could outrank the
# promotion, and make a member with old data the master.
print_if_elected() {
  redis "$1" -p 26379 SENTINEL MASTER "$MASTER_NAME" | paste -d : - - |
    grep -q '^config-epoch:[1-9]' && pod_at "$1"
}

# A primary that rejects our password, after a rotation for example, is not gone.
require_lost_primary() {
  local reply
  if reply=$(live_source) || echo "$reply" | grep -qE 'WRONGPASS|NOAUTH'; then
    refuse 'the primary site is running, and its clients would keep writing. Stop it first,' \
      'or add --two-masters: each site then has its own data.'
  fi
}

require_no_master() {
  local elected
  ! is_monitored || refuse 'this release already has a master'
  elected=$(in_parallel "$MEMBERS" print_if_elected | sort | paste -s -d ' ' -)
  [ -z "$elected" ] ||
    refuse "a Sentinel already knows a master, in: $elected. If such a pod has the volume of an" \
      'earlier release, delete the pod and its PVC.'
}

main() {
  local argument pod='' copies running warnings reason
  for argument in "$@"; do
    case $argument in
      --two-masters | --dry-run) ;;
      *) pod=$argument ;;
    esac
  done
  require_no_master
  has "$*" --two-masters || require_lost_primary

  copies=$(in_parallel "$MEMBERS" describe | sort)
  print_copies "$copies"
  running=$(echo "$copies" | awk '$3 != "down" { print $2 }')
  warnings=$(in_parallel "$running" print_warnings | sort)
  if [ -n "$warnings" ]; then
    echo "$warnings"
  else
    pod=${pod:-$(certain_choice "$copies")}
  fi
  if [ -n "$pod" ]; then
    reason=$(objection "$copies" "$pod")
    [ -z "$reason" ] || refuse "$reason"
    echo "choice=$pod"
  fi
  has "$*" --dry-run && return
  [ -n "$pod" ] ||
    refuse 'no copy is safe to choose. Take the newest complete one that has your keys;' \
      "it OVERWRITES the others. Run: sh $0 ${*:+$* }POD"

  promote "$(echo "$copies" | awk -v pod="$pod" '$1 == pod { print $2 }')"
  log "$pod is the master. Now apply the release without \"standby\"."
}

main "$@"
