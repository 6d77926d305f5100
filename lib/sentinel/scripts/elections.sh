#!/bin/sh
# Called by: sentinel.sh. Runs beside Sentinel for as long as that runs.
# Changes:   Sentinel's timing, which no other script does: see timing.sh. Writes COOLDOWN_END.
# Its connection stays open, so that a command needs no handshake, and outlasts a suspension.
. /etc/redis/library.sh

# send_timing DOWN_AFTER FAILOVER_TIMEOUT RECONNECT: the CLI drops the command at which it finds its
# connection closed, so a PING goes first.
send_timing() {
  echo "PING
SENTINEL DEBUG min-link-reconnect-period $3 election-timeout $ELECTION_MS tilt-trigger $TILT_MS
SENTINEL DEBUG info-period $INFO_PERIOD_MS ping-period $PING_PERIOD_MS
SENTINEL SET $MASTER_NAME down-after-milliseconds $1 failover-timeout $2"
}

# Prints the milliseconds that are left of COOLDOWN_MS, or a number below 1.
cooldown_left() {
  local end=0
  [ ! -e "$COOLDOWN_END" ] || read -r end < "$COOLDOWN_END"
  echo $((end - $(uptime_ms)))
}

await_cooldown() {
  (sleep "$(seconds $(($(cooldown_left) + 100)))" && notify usual) > /dev/null &
}

# wait_as_usual [FAILOVER_TIMEOUT]
wait_as_usual() {
  local down_after="$COOLDOWN_MS"
  [ "$(cooldown_left)" -gt 0 ] || down_after=$(own_down_after)
  send_timing "$down_after" "${1:-$FAILOVER_TIMEOUT_MS}" "$RECONNECT_MS"
}

# Sentinel would also close every link that has been silent for half of that wait.
hurry() {
  send_timing "$QUICK_DOWN_AFTER_MS" "$QUICK_TIMEOUT_MS" "$ENDLESS_MS"
}

# A vote ends the hurry, because the short wait must apply to neither the replicas nor the next
# master. If the election fails, Sentinel would wait twice its failover-timeout for another.
follow_events() {
  local type event kind has_hung=no retries=0 election_end=0
  while read -r type && read -r event && read -r kind _; do
    case "$type $event $kind" in
      'message gone'*) is_before "$election_end" || [ "$kind" != "$(named_master)" ] || hurry ;;
      'message +sdown master') [ -e "$GONE" ] || has_hung=yes retries=$MAX_RETRIES ;;
      'message +vote-for-leader'*)
        wait_as_usual
        election_end=$(($(uptime_ms) + DRAIN_MS))
        ;;
      'message -failover-abort'*)
        election_end=0
        if [ -e "$GONE" ]; then
          hurry
        elif [ "$retries" -gt 0 ]; then
          retries=$((retries - 1))
          wait_as_usual "$QUICK_TIMEOUT_MS"
        fi
        ;;
      'message +switch-master'*)
        if [ "$has_hung" = yes ]; then
          echo $(($(uptime_ms) + COOLDOWN_MS)) > "$COOLDOWN_END"
          await_cooldown
        fi
        wait_as_usual
        has_hung=no retries=0 election_end=0
        ;;
      'message usual'*) [ -e "$GONE" ] || wait_as_usual ;;
      'message -sdown master' | 'subscribe +sdown'*)
        wait_as_usual
        has_hung=no retries=0
        ;;
      'message refresh'*)
        echo "SENTINEL DEBUG info-period $REFRESH_PERIOD_MS"
        (sleep "$REFRESH_SECONDS" && echo "SENTINEL DEBUG info-period $INFO_PERIOD_MS") &
        ;;
    esac
  done
}

rm -f "$EVENTS"
mkfifo "$EVENTS"
[ "$(cooldown_left)" -le 0 ] || await_cooldown
while true; do
  subscribe +sdown -sdown +switch-master +vote-for-leader -failover-abort-not-elected \
    -failover-abort-no-good-slave > "$EVENTS" &
  follow_events < "$EVENTS" | "$CLI" $CLI_OPTIONS -p 26379 2> /dev/null | while read -r reply; do
    has 'OK PONG' "${reply:-OK}" || log "safe failovers rely on this timing: $reply"
  done
  sleep "$RETRY_SECONDS"
done
