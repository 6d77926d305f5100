#!/bin/sh
# Called by: sentinel.sh. Runs beside Sentinel for as long as that runs.
# Changes:   tunes Sentinel: see timing.sh. While the master's pod is gone, creates GONE and
#            shortens Sentinel's wait. While this pod is a cut-off master, pauses its writes.
# The kernel of a busy pod still accepts connections, and a dead node's does not. So Sentinel can be
# patient with the first, and quick with the second. It still takes a majority to replace a master.
. /etc/redis/library.sh

# wait_for_silence SILENT_PEERS: until another one has left a PING unanswered for SILENT_MS, which
# is the first number with three digits. At rest, this starts no process.
wait_for_silence() {
  local known polls=-1
  known=$(echo "$1" | cut -d ' ' -f 1 | paste -s -d '|' -)
  [ -z "$known" ] || polls=$RECHECK_POLLS # they may come back
  # In the background, or the pipeline would end only with the CLI's next poll.
  ("$CLI" $CLI_OPTIONS -p 26379 -r "$polls" -i "$WATCH_SECONDS" \
    SENTINEL SENTINELS "$MASTER_NAME" 2> /dev/null &) | sed -nE "
      /^ip$/ { n; h; }
      /^(flags|last-ping-sent)$/ {
        n
        /disconnected|^[0-9]{3}/ { g; /^(${known:--})$/! { p; q; }; }
      }" | grep -q . || sleep "$RETRY_SECONDS"
}

# --- On the master.

# is_alone INFO OFFSET: it takes writes, although too few replicas have confirmed any after OFFSET.
is_alone() {
  local good offset confirmed=0
  good=$(field "$1" min_slaves_good_slaves)
  is_master "$1" && [ "${good:--1}" -ge "$MIN_REPLICAS" ] || return
  for offset in $(echo "$1" | sed -n 's/^slave[0-9]*:.*,offset=\([0-9]*\),.*/\1/p'); do
    [ "$offset" -le "$2" ] || confirmed=$((confirmed + 1))
  done
  [ "$confirmed" -lt "$MIN_REPLICAS" ]
}

# Until the replicas answer, or min-replicas-to-write takes over. The pause is short and renewed,
# because CLIENT UNPAUSE would also end that of a failover.
pause_while_alone() {
  local info offset
  info=$(local_info)
  offset=$(field "$info" master_repl_offset)
  is_alone "$info" "$offset" || return
  set -- $(send "$LOCALHOST" 'PUBLISH alone now' "WAIT $MIN_REPLICAS $CONFIRM_MS")
  [ "${2-}" -lt "$MIN_REPLICAS" ] 2> /dev/null || return
  "$CLI" $CLI_OPTIONS -r -1 -i "$RETRY_SECONDS" CLIENT PAUSE "$LEASE_MS" WRITE > /dev/null 2>&1 &
  log 'cut off from the other members: pausing writes'
  while is_alone "$(local_info)" "$offset"; do
    sleep "$RETRY_SECONDS"
  done
  kill $! 2> /dev/null
}

# --- On a replica.

# seconds MILLISECONDS
seconds() {
  printf '%d.%03d\n' $(($1 / 1000)) $(($1 % 1000))
}

# has_just_closed MASTER: a blip closes no connection, but an exit does.
has_just_closed() {
  local info
  info=$(local_info)
  has "$info" "master_host:$1" &&
    has '0 1' "$(field "$info" master_link_down_since_seconds)"
}

is_unreachable() {
  [ -z "$(knock "$@")" ]
}

# is_gone MASTER SILENCE_MS: Linux repeats a lost attempt only after a second, so this makes many,
# the last when a blip would be over. One more has all that time, in case this node is starved.
is_gone() {
  local rest=$((BLIP_MS - $2 % BLIP_MS)) is_last=no
  local deadline=$(($(uptime_ms) + rest))
  is_unreachable "$1" "$(seconds $((rest + KNOCK_MS)))" &
  while [ "$is_last" = no ]; do
    is_before "$deadline" || is_last=yes
    is_unreachable "$1" "$KNOCK_SECONDS" || return
    ! has_just_closed "$1" || return 0
  done
  wait $! && [ "$QUICK_FAILOVER" = yes ]
}

# Sentinel would also close every link that has been silent for half of that wait. And after a split
# vote, it would go on waiting for votes for seconds.
shorten_wait() {
  tell_sentinel "DEBUG min-link-reconnect-period $ENDLESS_MS election-timeout $QUICK_ELECTION_MS" \
    "SET $MASTER_NAME down-after-milliseconds $QUICK_DOWN_AFTER_MS"
}

is_still_master() {
  no_failover_in_progress && [ "$(named_master)" = "$1" ]
}

# hurry MASTER: until it is replaced or back, or the usual wait is over. fence.sh restores the wait
# at each vote, so it is shortened again for as long as no failover comes of that.
hurry() {
  local next=0 deadline=$(($(uptime_ms) + DOWN_AFTER_MS + RETRY_ELECTION_MS))
  log "the pod of $1 is gone: hastening the election"
  : > "$GONE"
  while [ "$(named_master)" = "$1" ] && is_before "$deadline"; do
    if [ "$next" = 0 ] || { ! is_before "$next" && is_still_master "$1"; }; then
      shorten_wait
      next=$(($(uptime_ms) + RETRY_ELECTION_MS))
    fi
    sleep "$RETRY_SECONDS"
    is_unreachable "$1" "$KNOCK_SECONDS" || break
  done
  rm "$GONE"
  retry "$STOP_SECONDS" tune_sentinel || exit
  tell_sentinel "DEBUG election-timeout $ELECTION_MS"
  is_before "$deadline"
}

main() {
  local silent master given_up=''
  rm -f "$GONE"
  until retry "$IDLE_SECONDS" tune_sentinel; do
    log 'SENTINEL DEBUG fails; safe failovers rely on it'
  done
  while true; do
    silent=$(silent_peers "$SILENT_MS")
    master=$(named_master)
    has "$silent" "$given_up" || given_up=''
    if [ "$master" = "$SELF" ] && ! hears_majority "$silent"; then
      pause_while_alone || sleep "$BUSY_SECONDS"
    elif has "$silent" "$master" && [ "$master" != "$given_up" ]; then
      set -- ${silent##*"$master "}
      if is_gone "$master" "$1"; then
        hurry "$master" || given_up=$master
      elif [ "$1" -lt "$DOWN_AFTER_MS" ]; then
        sleep "$RETRY_SECONDS"
      else # the pod is there, but its Sentinel is down
        sleep "$BUSY_SECONDS"
      fi
    else
      wait_for_silence "$silent"
    fi
  done
}

main
