#!/bin/sh
# Called by: Kubernetes, as the command of the container "redis".
# Changes:   deletes Redis's temporary files, writes LAST_WRITE and REDIS_CONF, calls prepare_disk,
#            and runs Redis: as a replica of the master that the Sentinels name, or as that master.
. /etc/redis/startup.sh
. /etc/redis/disk.sh
. /etc/redis/run-redis.sh

# all_others TEST: every other member answers, and its INFO passes the test.
all_others() {
  local member
  for member in $OTHERS; do
    "$1" "$(redis_info "$member")" || return 1
  done
}

is_empty() {
  has_priority_zero "$1" && ! is_loading "$1" && [ "$(key_count "$1")" = 0 ]
}

# The Sentinel of a member that has never had data may only have guessed the master. So this member
# and those that report data must be a majority.
has_witnesses() {
  [ "$(in_parallel "$OTHERS" disk_report | grep -cv ' 0$')" -ge $((MEMBER_COUNT / 2)) ]
}

# is_no_newer INFO: false for a released replica that was linked until this disk's last write.
# After a long outage, only a Sentinel that kept running promotes it, which may take many elections.
is_no_newer() {
  local seconds
  seconds=$(field "$1" master_link_down_since_seconds) # -1 after choose-copy.sh
  has_priority_zero "$1" || [ -z "$seconds" ] ||
    [ $(($(now) - seconds + TIE_SECONDS)) -lt "$(date -r "$LAST_WRITE" +%s)" ]
}

# reason_to_wait MASTER SECONDS_SINCE_NAMED: prints nothing if Redis may start. A master's data
# overwrites all other copies, so it needs the most care.
reason_to_wait() {
  local named
  named=$(master_named_by "$LOCALHOST")
  if has "$MEMBERS" "$named" && [ "$(master_named_by "$SELF")" != "$named" ]; then
    # This pod's Sentinel watches Redis at SELF, and would replace it while it takes writes.
    echo "this pod can't reach its own Service yet, which needs hairpin traffic"
  elif [ -z "$1" ] || [ "$1" != "$named" ]; then
    # This pod's Sentinel must agree: it may be the only one that knows that we were the master.
    echo 'too few Sentinels are up, or they disagree'
  elif [ "$1" = "$SELF" ]; then
    case $(disk_state) in
      complete)
        all_others has_priority_zero && return
        if [ "$2" -le "$PROMOTION_SECONDS" ]; then
          echo 'Sentinel may still promote a member that kept running'
        elif ! all_others is_no_newer; then
          echo 'a running replica may have newer data'
        elif ! has_witnesses; then
          echo 'too few disks have data: all members must be up'
        fi
        ;;
      empty) all_others is_empty || echo 'this disk is empty; another member is down or has data' ;;
      *) echo 'this disk is incomplete, or appendonly was changed' ;;
    esac
  fi
}

# write_config MASTER
write_config() {
  local role=replica
  [ "$1" != "$SELF" ] || role=master
  log "starting Redis as $role; the master is $1"
  {
    print_template "$1" /etc/redis/redis.conf "/etc/redis/$role.conf"
    print_users redis
    print_setting masterauth "${REDISCLI_AUTH:-}"
  } > "$REDIS_CONF"
}

main() {
  master='' named_at=0 logged=''
  prepare_container /data
  recover_from_last_run
  while true; do
    previous=$master
    master=$(current_master)
    [ "$master" = "$previous" ] || named_at=$(now)
    reason=$(reason_to_wait "$master" $(($(now) - named_at)))
    [ -n "$reason" ] || break
    [ "$reason" = "$logged" ] || log "waiting: $reason; see /etc/redis/README"
    logged=$reason
    sleep "$BUSY_SECONDS"
  done
  prepare_disk
  write_config "$master"
  run_redis
}

main
