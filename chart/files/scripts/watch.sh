#!/bin/sh
# Called by: sentinel.sh. Runs beside Sentinel for as long as that runs.
# Changes:   creates GONE while the master's pod is gone, and has elections.sh hurry.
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

is_unreachable() {
  [ -z "$(knock "$@")" ]
}

# has_just_closed INFO MASTER: a blip closes no connection, but an exit does.
has_just_closed() {
  has "$1" "master_host:$2" && has '0 1' "$(field "$1" master_link_down_since_seconds)"
}

# is_gone MASTER SILENCE_MS: Linux repeats a lost attempt only after a second, so this makes many,
# the last when a blip would be over. One more has all that time, in case this node is starved. A
# master that still answers on open connections sends this replica heartbeats.
is_gone() {
  local rest=$(($2 < BLIP_MS ? BLIP_MS - $2 : BLIP_MS)) is_last=no info offset first=''
  local deadline=$(($(uptime_ms) + rest))
  is_unreachable "$1" "$(seconds $((rest + KNOCK_MS)))" &
  while [ "$is_last" = no ]; do
    is_before "$deadline" || is_last=yes
    is_unreachable "$1" "$KNOCK_SECONDS" || return
    info=$(local_info) || continue
    ! has_just_closed "$info" "$1" || return 0
    offset=$(field "$info" slave_repl_offset)
    [ "$offset" = "${first:=$offset}" ] || return
  done
  wait $! && [ "$QUICK_FAILOVER" = yes ]
}

# answers_again MASTER: on Sentinel's open connection, or on a new one.
answers_again() {
  local silent
  silent=$(silent_peers "$LOCALHOST" "$SILENT_MS") && ! has "$silent" "$1" ||
    ! is_unreachable "$1" "$KNOCK_SECONDS"
}

# report_gone MASTER: until it is replaced or back, or the usual wait is over.
report_gone() {
  local deadline=$(($(uptime_ms) + DOWN_AFTER_MS))
  : > "$GONE"
  notify gone "$1"
  log "the pod of $1 is gone: hastening the election"
  while [ "$(named_master)" = "$1" ] && is_before "$deadline" && ! answers_again "$1"; do
    sleep "$RETRY_SECONDS"
  done
  rm "$GONE"
  notify usual
}

while true; do
  silent=$(silent_peers "$LOCALHOST" "$SILENT_MS")
  master=$(named_master)
  set -- ${silent##*"$master "} # the first word is the master's silence
  if ! has "$silent" "$master" || [ "$1" -ge "$DOWN_AFTER_MS" ]; then
    wait_for_silence "$silent"
  elif is_gone "$master" "$1"; then
    report_gone "$master"
  else
    sleep "$RETRY_SECONDS"
  fi
done
