#!/bin/sh
# Called by: init.sh. Runs beside Redis for as long as that runs.
# Changes:   the priority of this pod's Redis; deletes LAST_WRITE; calls reconcile_disk.
. /etc/redis/library.sh
. /etc/redis/disk.sh

# is_in_sync INFO: this replica has all that its master had a moment ago, and is not rewriting.
is_in_sync() {
  local master info
  is_linked "$1" && master=$(redis_info "$(field "$1" master_host)") || return 1
  info=$(local_info)
  has_offset "$info" "$(field "$master" master_repl_offset)" && ! is_rewriting "$info"
}

# release INFO: keeps a priority above 0 that an operator has set meanwhile.
release() {
  local priority=100
  has_priority_zero "$1" || priority=$(field "$1" slave_priority)
  configure replica-priority "$priority" replica-announced yes &&
    log 'in sync: released, Sentinel may promote this replica'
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
  elif is_held_back "$1" && replicates_member "$1"; then
    # A Sentinel that still takes our master for down would replace it with this replica.
    is_in_sync "$1" && is_master_up && [ ! -e "$STOPPING" ] && release "$1"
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
