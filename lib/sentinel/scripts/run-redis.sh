# Sourced by: init.sh.
# Changes:    nothing by itself. This runs Redis, and ends it on SIGTERM or a line in FUSE.
. /etc/redis/writes.sh

# Speed: after SIGTERM, a master waits for the acknowledgment that replicas send once a second. That
# would double the downtime of a forced deletion. So this ends the writes, and has WAIT ask the
# replicas now. If one lags, the CLI times out before the last command, and Redis waits as usual.
confirm_writes() {
  [ ! -e "$HOOK_ENDED" ] || return 0
  send "$LOCALHOST" "$STOP_LISTENING" "$DROP_CLIENTS" "$REJECT_WRITES" "PUBLISH $CHANNEL stopping" \
    "WAIT $((MEMBER_COUNT - 1)) 0" 'CONFIG SET shutdown-timeout 0 hz 100' > /dev/null
}

run_helper() {
  until sh "/etc/redis/$1"; do
    sleep "$BUSY_SECONDS"
  done
}

# Runs Redis with REDIS_CONF, and the HELPERS beside it. The shell stays PID 1, because Redis
# would not reap the orphans that BusyBox's `timeout` leaves behind.
run_redis() {
  touch "$HAD_MEMBERS" # keeps a release of one server from starting on this volume
  rm -f "$HOOK_ENDED" "$FUSE"
  mkfifo "$FUSE"
  for helper in $HELPERS; do
    (exec 9>&- && run_helper "$helper") &
  done
  "$SERVER" "$REDIS_CONF" &
  redis_pid=$!
  (exec 9>&- && read -r _ <> "$FUSE" && kill -KILL "$redis_pid") &
  trap 'confirm_writes; kill "$redis_pid"; wait "$redis_pid"; exit $?' TERM
  wait "$redis_pid"
  exit
}
