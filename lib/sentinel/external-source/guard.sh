#!/bin/sh
# Called by: init-from-source.sh, in a standby. Runs beside Redis until the promotion.
# Changes:   the login that this pod's Redis uses at the primary, the channels of its default user,
#            POSITION and SKIPPED_WRITES.
#
# A standby takes only a history that continues its own. Redis would reconnect by itself and copy
# whatever it finds, so its login is invalid except between a check of the primary and the next
# connection. The username of the invalid login is the state that others can read:
#
#   blocked   nothing to do: Redis is connected, or loading
#   waiting   for the primary, or for another member
#   paused    the primary has another history; resume.sh changes this to "resumed"
. /etc/redis/source.sh

readonly CHECK_SECONDS=1

# The replication ID and offset of this member's data. Redis forgets both when it loads an AOF.
readonly POSITION=/data/source-position

# record_position INFO: overwrites the file in place, so neither a crash nor a full disk empties it.
record_position() {
  is_linked "$1" || has "$1" "master_replid:$replid" || return 0
  replid=$(field "$1" master_replid)
  offset=$(field "$1" master_repl_offset)
  printf '%s %-20s\n' "$replid" "$offset" 1<> "$POSITION"
}

# continues_history PRIMARY_INFO: it has every write that we have. After a failover or a restart
# from a snapshot, it names its previous ID, and the first offset that it did not get under that ID.
continues_history() {
  if has "$1" "master_replid:$replid"; then
    [ "$(field "$1" master_repl_offset)" -ge "$offset" ]
  else
    has "$1" "master_replid2:$replid" && [ "$(field "$1" second_repl_offset)" -gt "$offset" ]
  fi
}

# block_login STATE [REASON]
block_login() {
  resumed_from=''
  [ "$*" != "$state" ] && configure $(invalid_login "$1") || return 0
  state=$*
  [ $# = 1 ] || log "$1 (Redis logs \"Unable to AUTH\"): $2"
}

# allow_login PRIMARY_INFO: from now on its ID is ours. Behind the primary's proxy, the next check
# may reach a member that has restarted, and so does not name the previous ID.
allow_login() {
  replid=$(field "$1" master_replid)
  state=allowed
  # Replication relays the announcements of the primary's Sentinels, until this member has caught
  # up with the promoted one. Our Sentinels would count those Sentinels as voters.
  redis_ok "$LOCALHOST" ACL SETUSER default resetchannels &&
    source_password | redis_ok "$LOCALHOST" -x CONFIG SET masteruser '' masterauth
}

# is_resumed PRIMARY_INFO: a primary takes a new ID when its first replica connects, which may be
# another member. So until Redis has connected, resume.sh stands for that process, whatever its ID.
is_resumed() {
  if [ "${state%% *}" = paused ] && has_login "$LOCALHOST" resumed; then
    resumed_from=run_id:$(field "$1" run_id)
  fi
  has "$1" "$resumed_from"
}

# classify HOST: prints silent, linked, cut-off (it has data, and does not replicate) or nothing.
classify() {
  local info
  if ! info=$(redis_info "$1"); then
    echo silent
  elif is_linked "$info"; then
    echo linked
  elif [ "$(key_count "$info")" != 0 ]; then
    echo cut-off
  fi
}

# A silent member may be cut off too, unless a linked one shows that the primary is the right one.
may_another_be_cut_off() {
  local states
  states=$(in_parallel "$OTHERS" classify)
  has "$states" cut-off && return
  has "$states" silent && ! has "$states" linked
}

# check_primary KEY_COUNT
check_primary() {
  local primary
  primary=$(source_info "$(source_address)")
  if [ -z "$(field "$primary" role)" ]; then
    block_login waiting "the primary is not available: ${primary:-no answer}"
  elif is_loading "$primary" || ! { is_master "$primary" || is_linked "$primary"; }; then
    block_login waiting 'the primary is loading its data, or has no master'
  elif [ "$1" = 0 ] && may_another_be_cut_off; then
    # If this pod became ready, a rolling update or a drain would go on to the remaining copies.
    block_login waiting 'another member does not answer, or has data and does not replicate'
  elif [ "$1" = 0 ] || is_resumed "$primary"; then
    offset=0
    allow_login "$primary"
  elif continues_history "$primary"; then
    allow_login "$primary"
  else
    block_login paused "the primary's history does not continue this copy; see /etc/redis/README"
  fi
}

# remember_skipped_writes INFO: a restart resets the counter, but only a full sync closes the gap.
# A restarted Redis needs a full sync to connect, unless it has loaded a snapshot.
remember_skipped_writes() {
  local count
  count=$(skipped_writes "$(redis "$LOCALHOST" INFO stats | tr -d '\r')")
  if [ "${count:-0}" != 0 ]; then
    grep -qs ":$count$" "$SKIPPED_WRITES" ||
      echo "unexpected_error_replies:$count" > "$SKIPPED_WRITES"
  elif [ "$count" = 0 ] && [ -e "$SKIPPED_WRITES" ] && is_linked "$1"; then
    [ "$PERSISTENCE" = aof ] || [ ! -e /data/dump.rdb ] || return 0
    configure proc-title-template '{title} {listen-addr}' && rm "$SKIPPED_WRITES"
  fi
}

# guard INFO
guard() {
  if is_linked "$1" || is_loading "$1" || has "$1" master_sync_in_progress:1; then
    block_login blocked
  else
    check_primary "$(key_count "$1")"
  fi
}

# finish_promotion INFO: promote.sh may have been interrupted, or missed this pod.
finish_promotion() {
  leave_standby "$SELF" && { is_master "$1" || ! is_held_back "$1"; } &&
    redis_ok "$LOCALHOST" ACL SETUSER default allchannels
}

main() {
  local info
  state='' resumed_from='' replid='' offset=0
  [ ! -e "$POSITION" ] || read -r replid offset < "$POSITION"
  while true; do
    if ! info=$(local_info); then
      true # Redis is starting, or busy
    elif is_master "$info" || replicates_member "$info"; then
      finish_promotion "$info" && break
    else
      record_position "$info"
      remember_skipped_writes "$info"
      guard "$info"
    fi
    # While the login is valid, the check must stay too recent for the primary to have restarted.
    if [ "$state" = allowed ]; then
      sleep "$RETRY_SECONDS"
    else
      sleep "$CHECK_SECONDS"
    fi
  done
  rm -f "$POSITION" "$SKIPPED_WRITES"
}

main
