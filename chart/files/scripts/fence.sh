#!/bin/sh
# Called by: sentinel.sh. Runs beside Sentinel for as long as that runs.
# Usage:     fence.sh SENTINEL_PID
# Changes:   when this pod's Sentinel leads a failover, suspends it, pauses the writes of a master
#            that still runs, and promotes the chosen replica once that has them all. If writes
#            would be lost, restarts Sentinel instead, which ends the failover. In an election, ends
#            this pod's Redis if it is the master and hangs. Allows SENTINEL FAILOVER.
# Sentinel promotes a replica without telling the master, which would go on acknowledging writes.
. /etc/redis/library.sh
. /etc/redis/promotion.sh

SENTINEL_PID=$1
timer=''

# users.acl denies SENTINEL FAILOVER, so that no order comes before the subscription.
allow_orders() {
  local user
  until user=$(redis "$LOCALHOST" -p 26379 ACL WHOAMI) &&
    has "$(redis "$LOCALHOST" -p 26379 ACL SETUSER "$user" '+sentinel|failover')" OK; do
    sleep "$BUSY_SECONDS"
  done
}

# No command delays or cancels a failover, so signals do.
suspend_sentinel() {
  kill -STOP "$SENTINEL_PID"
}

resume_sentinel() {
  kill -CONT "$SENTINEL_PID"
  stop_timer
}

stop_timer() {
  [ -z "$timer" ] || kill "$timer" 2> /dev/null
  timer=''
}

# at_deadline COMMAND...: unless Sentinel has been resumed.
at_deadline() {
  stop_timer
  (sleep "$(seconds $((deadline + OVERTIME_MS - $(uptime_ms))))" && "$@") &
  timer=$!
}

# cancel REASON: sentinel.sh starts Sentinel and this script again.
cancel() {
  log "canceling the failover: $*"
  start_over "$SENTINEL_PID"
  stop_timer
  exit 1
}

# Two orders at once could promote two replicas, in the same epoch.
guard_order() {
  suspend_sentinel
  case $(claim_writes "$server" "$DRAIN_MS") in
    silent | busy) cancel "$master is slow, or another failover is under way" ;;
  esac
  resume_sentinel
}

# After scaling up, this pod does not know the new members yet.
is_member() {
  [ "$port" = 6379 ] || return
  has "$MEMBERS" "$choice" || has "$(redis_info "$choice")" "slave_priority:$MEMBER_PRIORITY"
}

# Prints what pause_writes does. In an election, it may also print "back", or "gone" for a pod that
# a majority has lost, and whose heartbeat.sh has therefore paused it.
stop_writes() {
  local writes
  if [ "$is_order" = no ] && [ -e "$GONE" ]; then
    writes=gone
  elif [ "$is_order" = no ] && [ "$is_down" = no ] && [ "$(redis "$server" PING)" = PONG ]; then
    writes=back
  else
    writes=$(pause_writes "$server" "$DRAIN_MS")
  fi
  if [ "$writes" = busy ]; then
    sleep "$FUSE_WAIT_SECONDS" # its own pod is about to end it
    writes=$(pause_writes "$server" "$DRAIN_MS")
  fi
  echo "$writes"
}

# The choice must have every write of a master that answers. Without one, the members are compared.
classify_replicas() {
  if is_offset "$writes"; then
    await_replicas "$choice" "$master" "$writes" "$CATCH_UP_WITHIN_MS"
  else
    in_parallel "$choice $(list_members | grep -vxF -e "$master" -e "$choice")" \
      classify "$master" any
  fi
}

# Prints "promote HOST", "cancel REASON" or "leave". Sentinel puts priority before data, and
# overlooks a member that Redis's own FAILOVER, or an interrupted failover, has promoted.
# A master that is gone or has exited needs no check, so the offsets of the replicas decide.
decide() {
  local acting best best_offset offset
  acting=$(field "$classes" acting)
  read -r best best_offset _ << END
$(rank_successors "$classes")
END
  offset=$(field "$classes" successor | awk -v host="$choice" '$1 == host { print $2 }')
  if [ "$named" != "$master" ]; then
    echo leave # Sentinel was faster
  elif [ "$is_member" = no ]; then
    echo "cancel $choice is not a member"
  elif [ "$writes" = back ]; then
    echo "cancel $master answers again"
  elif [ "$writes" = busy ] || [ "$writes $is_down" = 'silent no' ]; then
    echo "cancel $master may go on to acknowledge writes"
  elif is_offset "$writes" && { [ -z "$offset" ] || [ "$is_late" = yes ]; }; then
    echo "cancel $choice lacks writes, or is silent"
  elif has "$MEMBERS" "$acting" && { [ "$writes" = replica ] || [ -z "$offset" ]; }; then
    echo "promote $acting"
  elif has "$classes" "held:$choice"; then
    echo "cancel $choice must not be promoted"
  elif [ -z "$offset" ]; then
    echo leave # a choice that is silent may have the most data
  elif [ "$offset" = "$best_offset" ]; then
    echo "promote $choice"
  else
    echo "promote $best"
  fi
}

# Sentinel repeats or finishes these steps.
replace_master() {
  local is_promoted=yes duration="$ENDLESS_MS"
  at_deadline resume_sentinel
  promote "$choice" || is_promoted=no duration=$FENCE_MS
  ! is_offset "$writes" || pause_writes "$server" "$duration" > /dev/null
  [ "$is_promoted" = no ] || gather_replicas "$choice"
  resume_sentinel
  [ "$is_promoted" = yes ] && announce "$choice" "$epoch" && is_offset "$writes" &&
    demote "$server" "$choice"
}

# overrule BEST: the announcement outlives this script, to reach this pod's next Sentinel too.
overrule() {
  if promote "$1"; then
    gather_replicas "$1"
    (announce "$1" "$epoch" &)
  fi
  cancel "$1 has newer data than Sentinel's choice"
}

# Sentinel would promote its choice at its next tick. If this script is late, a cancellation still
# saves the writes until Sentinel names the new master.
guard_choice() {
  local deadline named is_member=yes is_late=no writes classes verdict
  suspend_sentinel
  deadline=$(($(uptime_ms) + DECIDE_MS))
  at_deadline cancel 'this script is late'
  named=$(named_master)
  # end_hung_master may have come too late to ask this Sentinel.
  [ "$named $is_down" != "$SELF yes" ] || end_if_hung &
  is_member || is_member=no
  writes=$(stop_writes)
  classes=$(classify_replicas)
  is_before "$deadline" || is_late=yes

  verdict=$(decide)
  case $verdict in
    "promote $choice") replace_master ;;
    promote*) overrule "${verdict#* }" ;;
    cancel*)
      [ "$is_member" = yes ] || redis "$choice" -p "$port" CONFIG SET replica-priority 0
      ! is_offset "$writes" || send "$server" "$(restore_commands repl-ping-replica-period)"
      cancel "${verdict#* }"
      ;;
    *) resume_sentinel ;;
  esac > /dev/null
}

# A vote comes at least two ticks before a promotion.
end_hung_master() {
  local info
  [ "$(named_master)" = "$SELF" ] || return 0
  info=$(sentinel_info MASTER)
  has "$info" "ip:$SELF" && [ "$(field "$info" last-ok-ping-reply)" -ge "$MAX_SILENCE_MS" ] &&
    healthy_replicas | grep -qvx 0 && end_if_hung
}

# A quick election's vote restores Sentinel's wait, so a master can be gone without being down.
# The details of most events are "KIND NAME ADDRESS PORT ...". An order looks like an election, but
# no quorum finds the master down. This pod's Service may be gone before the pod is.
follow_events() {
  local type event kind address port
  local is_down=no is_order=no master='' server='' choice highest_epoch=0 epoch=0
  while read -r type && read -r event && read -r kind _ address port _; do
    case "$type $event $kind" in
      'subscribe +selected-slave'*) allow_orders ;;
      'message +odown master') is_down=yes ;;
      'message -odown master' | 'message +switch-master'*) is_down=no ;;
      'message +new-epoch'*) highest_epoch=$kind ;;
      'message +vote-for-leader'*) end_hung_master & ;;
      'message +try-failover'*)
        master=$address server=$address epoch=$highest_epoch is_order=no
        [ "$master" != "$SELF" ] || server=$LOCALHOST
        [ "$is_down" = yes ] || { is_order=yes && guard_order; }
        ;;
      'message +selected-slave'*) choice=$address && guard_choice ;;
    esac
  done
  return 0
}

while (subscribe +odown -odown +switch-master +new-epoch +vote-for-leader +try-failover \
  +selected-slave &) | follow_events; do
  sleep "$BUSY_SECONDS"
done
