#!/bin/sh
# Called by: operators, in the pod that is to become the master.
# Changes:   makes this pod's Redis the master, and the source and the other members its replicas.
#            Suspends the source's Sentinels, and has them report the new master to clients.
. /etc/redis/handover.sh

# require_all_in_sync SOURCE
require_all_in_sync() {
  local member role
  for member in $MEMBERS; do
    role=$(redis "$member" ROLE | head -n 4 | paste -s -d ' ' -)
    [ "$role" = "slave $1 connected" ] ||
      refuse "$(pod_at "$member") is not in sync with $1: ${role:-no answer}"
  done
}

require_same_password() {
  local reply
  reply=$(ask_source "$SELF" 6379 PING)
  [ "$reply" = PONG ] || refuse "this release does not accept the source's password: $reply"
}

# Keys that this pod evicted as master would be deleted from the source too.
require_room() {
  local info reason
  info=$(source_info "$SELF" 6379)
  is_linked "$info" || refuse "$POD_NAME does not answer"
  reason=$(lack_of_room "$info")
  [ -z "$reason" ] || refuse "$reason. Raise the memory limit."
}

# set_epoch HOST EPOCH
set_epoch() {
  redis_ok "$1" CONFIG SET "$EPOCH_SETTING" "$2"
}

# roll_back SENTINELS REASON
roll_back() {
  in_parallel "$1" resume_sentinel
  refuse "$2"
}

# suspend_all SENTINELS
suspend_all() {
  local sentinel
  for sentinel in $1; do
    suspend_sentinel "$sentinel" || roll_back "$1" "the Sentinel at $sentinel does not accept\
 SENTINEL SET. Sentinels monitor the source, so name them in migration.from.sentinel."
  done
}

redirect_here() {
  redirect_sentinel "$1" "$SELF 6379"
  suspend_sentinel "$1"
}

# It was in sync a moment ago, so Sentinel may promote it from the start.
attach_member() {
  redis_ok "$1" REPLICAOF "$SELF" 6379 && release "$1" "$MEMBER_PRIORITY"
}

# A pod is ready before its first copy is on disk, and a master must be able to restart from it.
is_on_disk() {
  [ "$(disk_state)" != incomplete ]
}

main() {
  local source sentinels reason
  ! is_monitored || refuse 'this release has already taken over'
  source=$(live_source) || refuse "$source"
  require_all_in_sync "$source"
  require_same_password
  require_room
  retry 2 is_on_disk || refuse "$POD_NAME is still writing its copy to disk. Try again later."
  sentinels=$(list_old_sentinels "$source") ||
    refuse "$source does not answer CLIENT LIST, which shows whether Sentinels monitor it"
  in_parallel "$MEMBERS" set_epoch "$(now)"

  ignore_interrupts
  suspend_all "$sentinels"
  ask_source $source CONFIG RESETSTAT > /dev/null # go-back.sh counts skipped writes from here
  reason=$(hand_over "$source" "$SELF 6379") || roll_back "$sentinels" "$reason"

  in_parallel "$sentinels" redirect_here &
  ask_source $source CONFIG SET replica-priority 0 > /dev/null # our Sentinels must not promote it
  in_parallel "$OTHERS" attach_member
  wait
  disconnect_clients "$source"
  log "$POD_NAME is the master, and $source its replica. Now apply the release without" \
    '"migration". Until then, go-back.sh reverts this.'
}

main
