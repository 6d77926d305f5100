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

# Prints three lines for each subscription and event: "subscribe" or "message", a name, and details.
subscribe() {
  "$CLI" $CLI_OPTIONS -p 26379 SUBSCRIBE +sdown -sdown +switch-master +new-epoch +try-failover \
    +vote-for-leader -failover-abort-not-elected -failover-abort-no-good-slave +selected-slave \
    2> /dev/null
}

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
}

# cancel REASON: sentinel.sh starts Sentinel and this script again.
cancel() {
  log "canceling the failover: $*"
  kill "$SENTINEL_PID"
  resume_sentinel
  exit
}

# server_of MEMBER: this pod's Service may be gone before the pod is.
server_of() {
  if [ "$1" = "$SELF" ]; then echo "$LOCALHOST"; else echo "$1"; fi
}

# guard_order MASTER: two orders at once could promote two replicas, in the same epoch.
guard_order() {
  suspend_sentinel
  case $(claim_writes "$(server_of "$1")" "$DRAIN_MS") in
    silent | busy) cancel "$1 is slow, or another failover is under way" ;;
  esac
  resume_sentinel
}

# stop_writes MASTER: prints what pause_writes does.
stop_writes() {
  local offset
  if [ -e "$GONE" ]; then
    echo silent # it has paused its own writes
    return
  fi
  offset=$(pause_writes "$(server_of "$1")" "$DRAIN_MS")
  if [ "$offset" = busy ]; then
    sleep "$FUSE_WAIT_SECONDS" # its own pod is about to end it
    offset=$(pause_writes "$(server_of "$1")" "$DRAIN_MS")
  fi
  echo "$offset"
}

# is_member HOST PORT: after scaling up, this pod does not know the new members yet.
is_member() {
  [ "$2" = 6379 ] || return
  has "$MEMBERS" "$1" || has "$(redis_info "$1")" "slave_priority:$MEMBER_PRIORITY"
}

# replace MASTER SUCCESSOR EPOCH OFFSET: resumes Sentinel, which repeats or finishes these steps.
replace() {
  local server
  server=$(server_of "$1")
  if ! promote "$2"; then
    ! is_offset "$4" || pause_writes "$server" "$FENCE_MS" > /dev/null
    resume_sentinel
    return
  fi
  ! is_offset "$4" || pause_writes "$server" "$ENDLESS_MS" > /dev/null
  gather_replicas "$2"
  resume_sentinel
  announce "$2" "$3" && is_offset "$4" && demote "$server" "$2"
}

# find_best MASTER CHOICE STATE: for a master that takes no more writes. Sentinel puts priority
# before data, and overlooks a member that Redis's own FAILOVER, or an interrupted failover, has
# promoted. Prints nothing on a doubt, as when the choice is silent: it may have the most data.
# Prints "held" if the choice got priority 0 after Sentinel last asked it.
find_best() {
  local choice="$2" state="$3" rivals classes acting
  rivals=$(list_members | grep -vxF -e "$1" -e "$choice")
  classes=$(in_parallel "$choice $rivals" classify "$1" any)
  acting=$(field "$classes" acting)
  set -- $(rank_successors "$classes")
  case "$state $classes " in
    replica*acting:*) echo "$acting" ;;
    *"held:$choice"[[:space:]]*) echo "${acting:-held}" ;;
    *"successor:$choice ${2-} "*) echo "$choice" ;; # it has as much data as the first
    *"successor:$choice "*) echo "$1" ;;
    *) echo "$acting" ;;
  esac
}

# overrule BEST EPOCH: the announcement outlives this script, to reach this pod's next Sentinel too.
overrule() {
  promote "$1" || return
  gather_replicas "$1"
  (announce "$1" "$2" &)
  cancel "$1 has newer data than Sentinel's choice, and is promoted instead"
}

# guard_choice MASTER CHOICE PORT EPOCH IS_DOWN: Sentinel would promote its choice at its next tick.
# If this script is late, a cancellation still saves the writes until Sentinel names the new master.
guard_choice() {
  local master="$1" choice="$2" best="$2" deadline offset
  suspend_sentinel
  if [ "$(named_master)" != "$master" ]; then
    resume_sentinel
    return
  fi
  if ! is_member "$choice" "$3"; then
    redis "$choice" -p "$3" CONFIG SET replica-priority 0 > /dev/null
    cancel "$choice is not a member. Its replica-priority is now 0"
  fi
  # end_hung_master may have come too late to ask this Sentinel.
  [ "$master $5" != "$SELF yes" ] || end_if_hung
  deadline=$(($(uptime_ms) + PROMOTE_WITHIN_MS))
  offset=$(stop_writes "$master")
  if [ "$offset" = busy ] || [ "$offset $5" = 'silent no' ]; then
    cancel "$master may go on to acknowledge writes"
  elif ! is_offset "$offset"; then
    best=$(find_best "$master" "$choice" "$offset")
    [ "$best" != held ] || cancel "$choice must not be promoted"
  elif ! has_class "$(await_replicas "$choice" "$master" "$offset" "$SUSPEND_MS")" successor ||
    ! is_before "$deadline"; then
    send "$(server_of "$master")" "$(restore_commands repl-ping-replica-period)" > /dev/null
    cancel "$choice lacks writes, or is silent"
  fi
  if [ "$best" = "$choice" ]; then
    replace "$master" "$choice" "$4" "$offset"
  else
    ! has "$MEMBERS" "$best" || overrule "$best" "$4"
    resume_sentinel
  fi
}

# A vote comes at least two ticks before a promotion.
end_hung_master() {
  local info
  [ "$(named_master)" = "$SELF" ] || return 0
  info=$(sentinel_info MASTER)
  has "$info" "ip:$SELF" && [ "$(field "$info" last-ok-ping-reply)" -ge "$MAX_SILENCE_MS" ] &&
    healthy_replicas | grep -qvx 0 && end_if_hung
}

# is_hurried RETRIES: Sentinel's waits are shortened.
is_hurried() {
  [ -e "$GONE" ] || [ "$1" -gt 0 ]
}

# Sentinel would wait twice its failover-timeout.
hurry_next_election() {
  wait # for tune_sentinel
  tell_sentinel "SET $MASTER_NAME failover-timeout $QUICK_TIMEOUT_MS"
}

# The details of most events are "KIND NAME ADDRESS PORT ...". An order looks like an election, but
# the master is not down. What can wait runs in the background, or this script would be late.
follow_events() {
  local type event kind address port
  local is_down=no was_down=no master='' highest_epoch=0 epoch=0 retries=0
  while read -r type && read -r event && read -r kind _ address port _; do
    case "$type $event $kind" in
      'subscribe +selected-slave'*) allow_orders ;;
      'message +sdown master') is_down=yes ;;
      'message +new-epoch'*) highest_epoch=$kind ;;
      'message +try-failover'*)
        master=$address epoch=$highest_epoch was_down=$is_down
        [ "$is_down" = yes ] || guard_order "$master"
        ;;
      'message +vote-for-leader'*)
        end_hung_master &
        # The short waits must not apply to the replicas, or to the next master.
        ! is_hurried "$retries" || tune_sentinel &
        ;;
      'message +selected-slave'*) guard_choice "$master" "$address" "$port" "$epoch" "$was_down" ;;
      'message -failover-abort'*)
        if [ -e "$GONE" ] || { [ "$is_down" = yes ] && [ "$retries" -lt "$MAX_RETRIES" ]; }; then
          retries=$((retries + 1))
          hurry_next_election
        fi
        ;;
      'message -sdown master') # also after the vote of a quick election
        [ "$retries" = 0 ] || tune_sentinel &
        is_down=no retries=0
        ;;
      'message +switch-master'*)
        ! is_hurried "$retries" || tune_sentinel &
        is_down=no retries=0
        ;;
    esac
  done
}

while true; do
  subscribe | follow_events
  sleep "$BUSY_SECONDS"
done
