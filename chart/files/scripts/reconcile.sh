#!/bin/sh
# Called by: init.sh. Runs beside Redis for as long as that runs.
# Changes:   releases or holds back this pod's Redis; deletes LAST_WRITE; calls reconcile_disk.
#            Ends a pause of the writes that a failover has left behind.
. /etc/redis/library.sh
. /etc/redis/disk.sh
. /etc/redis/writes.sh

# is_in_sync INFO: this replica has all that its master had a moment ago, and is not rewriting.
is_in_sync() {
  local master info
  is_linked "$1" && master=$(redis_info "$(field "$1" master_host)") || return 1
  info=$(local_info)
  has_offset "$info" "$(field "$master" master_repl_offset)" && ! is_rewriting "$info"
}

# release_self INFO: keeps a priority above 0 that an operator has set meanwhile.
release_self() {
  local priority="$MEMBER_PRIORITY"
  has_priority_zero "$1" || priority=$(field "$1" slave_priority)
  release "$LOCALHOST" "$priority" && log 'in sync: released, Sentinel may promote this replica'
}

# is_fenced INFO: this master has the endless pause of pause_writes, which blocks a PUBLISH.
is_fenced() {
  case $1 in *min_slaves_good_slaves:*) return 1 ;; esac
  is_master "$1" && [ ! -e "$STOPPING" ] &&
    has "$(redis "$LOCALHOST" CONFIG GET repl-ping-replica-period)" "$NEVER_SECONDS" &&
    [ -z "$(redis "$LOCALHOST" PUBLISH "$CHANNEL" paused)" ]
}

# fence.sh may be killed before it announces the next master, or a demotion may time out. Sentinel
# can't end the pause, which blocks its commands too.
end_abandoned_failover() {
  local master deadline=$(($(uptime_ms) + FENCE_MS))
  while is_before "$deadline"; do
    sleep "$BUSY_SECONDS"
    is_fenced "$(local_info)" || return
  done
  master=$(current_master)
  if has "$OTHERS" "$master"; then
    log "still paused, but replaced by $master: stepping down"
    demote "$LOCALHOST" "$master"
  elif [ "$master" = "$SELF" ] && ! is_master "$(in_parallel "$OTHERS" redis_info)" &&
    [ ! -e "$STOPPING" ]; then
    log 'still paused, but not replaced: resuming writes'
    send "$LOCALHOST" "$(resume_commands)" > /dev/null
  fi
}

# reconcile INFO PREVIOUS_INFO: fails if something is left to do.
reconcile() {
  ! is_loading "$1" || return 1
  reconcile_disk "$1"
  if [ -e "$LAST_WRITE" ]; then
    is_master "$1" || { is_linked "$1" && ! is_rewriting "$1"; } || return
    rm "$LAST_WRITE"
  fi
  if is_master "$1" && ! is_master "$2"; then
    hold_back "$LOCALHOST" && log 'master: held back, in case it returns stale'
  elif is_fenced "$1"; then
    end_abandoned_failover
  elif is_held_back "$1" && replicates_member "$1"; then
    # A Sentinel that still takes our master for down would replace it with this replica.
    is_in_sync "$1" && is_master_up && [ ! -e "$STOPPING" ] && release_self "$1"
  fi
}

previous=''
while true; do
  if info=$(local_info) && reconcile "$info" "$previous"; then
    previous=$info
    sleep "$IDLE_SECONDS"
  else
    previous=''
    sleep "$BUSY_SECONDS"
  fi
done
