#!/bin/sh
# Called by: operators, in the master's pod, after take-over.sh and before "migration" is removed.
# Usage:     go-back.sh [HOST PORT]   the old master; needed if several external replicas exist
# Changes:   makes the old master the master again, with every write since the takeover, and all
#            members its replicas. Resumes its Sentinels, and stops those of this release.
. /etc/redis/handover.sh

# Prints the ADDRESS of each replica that is neither a member nor a backup.
external_replicas() {
  local host port
  redis_info "$LOCALHOST" | sed -n 's/^slave[0-9]*:ip=\([^,]*\),port=\([0-9]*\),.*/\1 \2/p' |
    while read -r host port; do
      has "$MEMBERS" "$host" || [ "${host%.invalid}" != "$host" ] || echo "$host $port"
    done
}

# old_master [ADDRESS]: prints its ADDRESS. Fails, and prints why, rather than choose among several.
old_master() {
  local replicas
  replicas=$(external_replicas)
  if [ -z "$replicas" ]; then
    echo "no external server replicates from $POD_NAME"
  elif [ $# = 0 ] && [ "$(echo "$replicas" | grep -c .)" = 1 ]; then
    echo "$replicas"
    return 0
  elif echo "$replicas" | grep -xF -e "$*"; then
    return 0
  else
    echo "pass the host and port of the old master, one of: $(echo "$replicas" | paste -s -d , -)"
  fi
  return 1
}

# require_all_data ADDRESS: an older engine lacks some commands. Redis 8 replicates HINCRBYFLOAT as
# HSETEX, for example. The data may also have outgrown the old master.
require_all_data() {
  local info count reason
  info=$(source_info $1)
  # A restart resets the count of skipped writes, and the priority that take-over.sh has set.
  has_priority_zero "$info" ||
    refuse "$1 does not answer, or has restarted and may lack writes. To go back anyway, run" \
      'CONFIG SET replica-priority 0 there first.'
  # A replica skips a write that it can't run, and still reports that it is in sync. Only this
  # counter and its log show the gap.
  count=$(field "$info" unexpected_error_replies)
  [ "$count" = 0 ] ||
    refuse "$1 has skipped ${count:-an unknown number of} writes of this release; see its log." \
      'To go back and LOSE them, run CONFIG RESETSTAT there first.'
  reason=$(lack_of_room "$info")
  [ -z "$reason" ] || refuse "at $1, $reason. Raise it there with CONFIG SET."
}

# Otherwise our Sentinels would undo the handover. Prints what went wrong.
stop_monitoring() {
  local member reply
  for member in $MEMBERS; do
    reply=$(redis "$member" -p 26379 SENTINEL REMOVE "$MASTER_NAME")
    if [ "$reply" != OK ]; then
      echo "the Sentinel in $(pod_at "$member"): ${reply:-no answer}"
      return 1
    fi
  done
}

# has_caught_up HOST OFFSET
has_caught_up() {
  has_offset "$(redis_info "$1")" "$2"
}

# A member that lags would replay the last announcements of our Sentinels to the old Sentinels,
# which would then replace the old master. Prints what went wrong.
await_members() {
  local offset member
  offset=$(field "$(local_info)" master_repl_offset)
  for member in $OTHERS; do
    if ! retry 2 has_caught_up "$member" "$offset"; then
      echo "$(pod_at "$member") is down or lagging. Try again later."
      return 1
    fi
  done
}

# sentinel.sh then runs await-takeover.sh, which looks up the master again.
restart_sentinel() {
  redis "$1" -p 26379 SHUTDOWN > /dev/null
}

redirect_back() {
  redirect_sentinel "$1" "$2"
  resume_sentinel "$1"
}

# detach_member HOST SOURCE: in one step, or reconcile.sh could release it again in between.
# A full master of Redis 7.2 or older refuses transactions, but all members are replicas by now.
detach_member() {
  send "$1" MULTI "CONFIG SET $HELD_BACK" "REPLICAOF $2" EXEC > /dev/null
}

# address_to_follow SOURCE: as at a member's start, and as take-over.sh expects. Without Sentinels
# that is the configured host, which may be a name that outlasts the server's IP address.
address_to_follow() {
  if [ -z "$SOURCE_MASTER_NAME" ]; then
    source_address
  else
    echo "$1"
  fi
}

main() {
  local source sentinels reason
  is_master "$(redis_info "$LOCALHOST")" || refuse "$POD_NAME is not the master"
  source=$(old_master "$@") || refuse "$source"
  require_all_data "$source"

  ignore_interrupts
  if ! reason=$(stop_monitoring && await_members); then
    in_parallel "$MEMBERS" restart_sentinel
    refuse "$reason"
  fi
  # Only now, when our Sentinels have disconnected.
  if ! sentinels=$(list_old_sentinels "$SELF 6379"); then
    in_parallel "$MEMBERS" restart_sentinel
    refuse "$POD_NAME does not answer CLIENT LIST, which shows the old Sentinels"
  fi
  if ! reason=$(hand_over "$SELF 6379" "$source"); then
    in_parallel "$MEMBERS" restart_sentinel
    refuse "$reason"
  fi

  in_parallel "$sentinels" redirect_back "$source" &
  in_parallel "$MEMBERS" detach_member "$(address_to_follow "$source")"
  ask_source $source CONFIG SET replica-priority 100 > /dev/null
  wait
  disconnect_clients "$SELF 6379"
  in_parallel "$MEMBERS" restart_sentinel
  log "$source is the master again, and this release replicates from it"
}

main "$@"
