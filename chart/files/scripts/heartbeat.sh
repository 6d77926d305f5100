#!/bin/sh
# Called by: init.sh. Runs beside Redis for as long as that runs.
# Changes:   on a master, publishes a heartbeat. Pauses its writes while it is cut off, because the
#            others replace it before min-replicas-to-write takes effect.
. /etc/redis/library.sh

REQUESTS=/run/redis/heartbeat-requests
REPLIES=/run/redis/heartbeat-replies

# ask COMMAND: sets reply. Exits on a message of the CLI's own, to be started again.
ask() {
  echo "$1" >&3 && read -r reply <&4 || exit
  case $reply in
    [0-9\"]* | ERROR,*) ;;
    *) exit 1 ;;
  esac
}

# is_unconfirmed MILLISECONDS: it takes writes, although too few replicas have the last heartbeat.
is_unconfirmed() {
  ask "WAIT $MIN_REPLICAS $1" && [ "$reply" -lt "$MIN_REPLICAS" ] 2> /dev/null || return
  set -- "$(field "$(local_info)" min_slaves_good_slaves)"
  [ "${1:-$MIN_REPLICAS}" -ge "$MIN_REPLICAS" ]
}

# misses_us HOST SINCE: prints a line if that Sentinel waits for ours, or for this Redis. Redis may
# just be busy, so only a PING counts that was sent before it answered this script, at SINCE.
misses_us() {
  silent_peers "$1" "$SILENT_MS" | grep "^$SELF " ||
    silent_peers "$1" $(($(uptime_ms) - $2 + SILENT_MS)) MASTER | grep "^$SELF "
}

# In either direction. A replica that only lags accepts connections, and hears us.
is_cut_off() {
  local count since=$(($(uptime_ms) - CONFIRM_MS))
  count=$(in_parallel "$OTHERS" knock "$KNOCK_SECONDS" | sort -u | wc -l)
  is_majority $((count + 1)) || return 0
  ! hears_majority "$(in_parallel "$OTHERS" misses_us "$since")"
}

# The pause is short and renewed, because CLIENT UNPAUSE would also end that of a failover.
beat() {
  # shellcheck disable=SC2034 # for `redis`: a slow reply must not let the pause run out
  local REPLY_SECONDS="$KNOCK_SECONDS"
  ask "PUBLISH $CHANNEL heartbeat"
  is_unconfirmed "$CONFIRM_MS" && is_cut_off && is_unconfirmed "$RENEW_MS" || return
  log 'cut off from the other members: pausing writes'
  while ask "CLIENT PAUSE $LEASE_MS WRITE"; do
    is_unconfirmed "$RENEW_MS" || break
  done
}

# At maxclients, Redis would refuse a new connection, so this one stays open.
rm -f "$REQUESTS" "$REPLIES"
mkfifo "$REQUESTS" "$REPLIES"
"$CLI" $CLI_OPTIONS --csv < "$REQUESTS" > "$REPLIES" 2>&1 &
exec 3> "$REQUESTS" 4< "$REPLIES"
while ask ROLE; do
  if [ "${reply%%,*}" = '"master"' ]; then
    beat
    sleep "$WATCH_SECONDS"
  else
    sleep "$BUSY_SECONDS"
  fi
done
