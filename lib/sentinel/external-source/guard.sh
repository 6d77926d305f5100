#!/bin/sh
# Called by: init-from-source.sh, in a standby. Runs beside Redis until the promotion.
# Changes:   the login that this pod's Redis uses at the primary, the channels of its default user,
#            SOURCE_STREAM and SKIPPED_WRITES.
# Redis reconnects by itself and copies whatever it finds, even a primary that was recreated empty.
# So it has an invalid login, except between a check of the primary and the next connection.
. /etc/redis/source.sh

readonly CHECK_SECONDS=1

# is_same_stream INFO SOURCE_INFO: the source continues the data that we have, perhaps after a
# failover. One that restarts from an old snapshot also names our stream, but left it earlier.
is_same_stream() {
  grep -qxF -e "$(field "$2" master_replid)" "$SOURCE_STREAM" && return
  [ "$(field "$2" master_replid2)" = "$(field "$1" master_replid)" ] &&
    [ "$(field "$2" second_repl_offset)" -gt "$(field "$1" master_repl_offset)" ]
}

is_keeping_copy() {
  grep -qsx keep "$SOURCE_STREAM"
}

login_of() {
  redis "$1" CONFIG GET masteruser
}

# reason_to_pause INFO: prints nothing if Redis may sync. A primary that restarts from its disks
# also starts a new stream, so only its keys tell it from a recreated one.
reason_to_pause() {
  local source keys
  keys=$(key_count "$1")
  source=$(source_info "$(source_address)")
  if [ -z "$(field "$source" role)" ]; then
    echo "the primary is not available: ${source:-no answer}"
  elif is_loading "$source" || ! { is_master "$source" || is_linked "$source"; }; then
    echo 'the primary is loading its data, or has no master'
  elif [ "$keys" = 0 ]; then
    # If this pod became ready, a rolling update or a drain would go on to the remaining copies.
    ! has "$(in_parallel "$OTHERS" login_of)" keeping-copy || echo 'another member keeps its copy'
  elif [ ! -e "$SOURCE_STREAM" ] || is_same_stream "$1" "$source"; then
    return
  elif is_keeping_copy || [ $(($(key_count "$source") * 2)) -lt "$keys" ]; then
    is_keeping_copy || echo keep >> "$SOURCE_STREAM" # even if clients fill the primary again
    echo 'the primary has lost most keys, and would overwrite this copy; see /etc/redis/README'
  fi
}

# set_channels RULE: replication relays the announcements of the primary's Sentinels, until this
# member has caught up with the promoted one. Our Sentinels would count those Sentinels as voters.
set_channels() {
  redis_ok "$LOCALHOST" ACL SETUSER default "$1"
}

allow_login() {
  set_channels resetchannels || return
  source_password | redis_ok "$LOCALHOST" -x CONFIG SET masteruser '' masterauth
}

# The username tells the other members why.
prevent_login() {
  local user=paused
  ! is_keeping_copy || user='keeping-copy'
  configure $(invalid_login "$user")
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
  local reason
  if is_linked "$1"; then
    if [ "$state" != linked ]; then
      field "$1" master_replid > "$SOURCE_STREAM"
      prevent_login && state=linked
    fi
    return
  fi
  reason=$(reason_to_pause "$1")
  if [ -z "$reason" ]; then
    state=allowed
    allow_login
  elif [ "$state" != "$reason" ] && prevent_login; then
    state=$reason
    log "paused (Redis logs \"Unable to AUTH\"): $reason"
  fi
}

main() {
  local info state=''
  while true; do
    if ! info=$(local_info) || is_loading "$info"; then
      true # Redis does not connect meanwhile, and its keys can't be counted
    elif is_master "$info" || follows_member "$info"; then
      # promote.sh may have been interrupted, or missed this pod.
      if leave_standby "$SELF" && { is_master "$info" || ! is_held_back "$info"; }; then
        set_channels allchannels && break
      fi
    else
      remember_skipped_writes "$info"
      guard "$info"
    fi
    sleep "$CHECK_SECONDS"
  done
  rm -f "$SOURCE_STREAM" "$SKIPPED_WRITES"
}

main
