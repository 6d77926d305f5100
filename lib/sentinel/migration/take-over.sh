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

# require_config SOURCE: the handover and the way back both change its settings.
require_config() {
  local reply
  reply=$(ask_source $1 CONFIG GET replica-priority | tail -n 1)
  case $reply in
    [0-9]*) reply=$(ask_source $1 CONFIG SET replica-priority "$reply") ;;
  esac
  [ "$reply" = OK ] ||
    refuse "$1 must allow CONFIG GET and CONFIG SET (${reply:-no answer}). Allow them on every" \
      'old server, or use the copy setting instead.'
}

# accepts_login OUR_USERS NAME RULES: the release has this user, with one of its passwords. ACL LIST
# shows each password as #HASH. Nothing tells what the clients of a user without one send.
accepts_login() {
  local ours rule
  ours=$(printf '%s\n' "$1" | grep -F "user $2 on ") || return 1
  ! has "$3" nopass || return 0
  for rule in $3; do
    case $rule in
      '#'*) has "$ours" "$rule" && return 0 ;;
    esac
  done
  return 1
}

# missing_users THEIR_USERS OUR_USERS: require_same_password covers the user "default".
missing_users() {
  local name state rules
  printf '%s\n' "$1" | while read -r _ name state rules; do
    [ "$state" = on ] && [ "$name" != default ] || continue
    accepts_login "$2" "$name" "$rules" || printf '%s\n' "$name"
  done | paste -s -d ' ' -
}

# require_same_users SOURCE: replication does not carry users, so their clients would be locked out.
require_same_users() {
  local theirs ours missing
  theirs=$(ask_source $1 ACL LIST | grep '^user ') ||
    refuse "$1 does not answer ACL LIST, which shows who logs in there. Allow that command."
  ours=$(redis "$LOCALHOST" ACL LIST | grep '^user ') || refuse "$POD_NAME does not answer"
  missing=$(missing_users "$theirs" "$ours")
  [ -z "$missing" ] ||
    refuse "this release lacks users of the source, or their passwords: $missing. Add them to" \
      "auth. If no client needs one, run ACL SETUSER NAME off at $1."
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
  require_config "$source"
  require_same_users "$source"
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
