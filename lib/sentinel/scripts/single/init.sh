#!/bin/sh
# Called by: Kubernetes, as the command of the container "redis".
# Changes:   calls prepare_disk, writes REDIS_CONF, and runs Redis and the HELPERS of release.env.
. /etc/redis/container.sh
. /etc/redis/disk.sh

# In a release of several members, each volume lists them. Any of them may have the newest data.
had_other_members() {
  local file=/data/sentinel/sentinel.conf
  [ -e "$file" ] && ! grep -qx '# members [^ ]*' "$file"
}

# wait_while TEST REASON...
wait_while() {
  local test="$1"
  shift
  "$test" || return 0
  log "waiting: $*"
  while "$test"; do
    sleep "$REST_SECONDS"
  done
}

# While the release grows, each new member has a Sentinel that subscribes here, and a replica that
# must get every write. Clients only wait during a pause, but a long one would start a failover.
confirm_writes() {
  local members
  members=$(redis "$LOCALHOST" PUBSUB NUMSUB __sentinel__:hello | grep -x '[1-9][0-9]*') || return
  # WAIT waits for the last write of its own connection, which is the PUBLISH.
  printf '%s\n' MULTI 'PUBLISH stopping now' "CLIENT PAUSE $PAUSE_MS WRITE" EXEC \
    "WAIT $members $CONFIRM_MS" | redis "$LOCALHOST" | tail -n 1 | grep -qx "$members" && return
  log "rejecting writes until $members replicas have them all"
  printf '%s\n' 'CONFIG SET min-replicas-to-write 99' 'CLIENT UNPAUSE' 'PUBLISH stopping now' \
    "WAIT $members 0" | timeout "$STOP_SECONDS" "$CLI" $CLI_OPTIONS > /dev/null
}

main() {
  prepare_container /data
  rm -f "$REDIS_CONF"
  wait_while had_other_members 'this volume is from a release of several members, and its data' \
    'may be stale. Set members back, and delete this pod. For one server, back up the release' \
    'and restore it into a new one.'
  wait_while has_other_format 'appendonly was changed, and Redis would not load the data on this' \
    'volume. Change it back, and delete this pod.'
  prepare_disk
  {
    cat /etc/redis/redis.conf
    print_users redis
  } > "$REDIS_CONF"

  for helper in $HELPERS; do
    sh "/etc/redis/$helper" 9>&- &
  done
  # The shell stays PID 1, to hold SIGTERM back and to reap orphans.
  "$SERVER" "$REDIS_CONF" &
  trap 'confirm_writes; kill $!; wait $!; exit $?' TERM
  wait $!
}

main
