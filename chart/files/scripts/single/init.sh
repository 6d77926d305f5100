#!/bin/sh
# Called by: Kubernetes, as the command of the container "redis".
# Changes:   calls prepare_disk, writes REDIS_CONF and HAD_MEMBERS, and runs Redis and the HELPERS.
. /etc/redis/container.sh
. /etc/redis/disk.sh

had_other_members() {
  [ -e "$HAD_MEMBERS" ]
}

# A container that restarts while the release grows is given the Services of the new members.
# A member announces its Service's address, unlike another release that is named like a member.
has_successor() {
  local prefix host reply
  prefix=$(echo "${POD_NAME%-*}" | tr a-z- A-Z_)
  for host in $(env | sed -n "s/^${prefix}_[1-8]_SERVICE_HOST=//p"); do
    reply=$(printf '%s\n' 'CONFIG GET replica-announce-ip' 'INFO replication' | redis "$host")
    has "$reply" "$host" || continue
    echo "$reply" | grep -qE '^(role:master|slave_priority:[1-9])' && return
  done
  return 1
}

# is_only_copy SENTINELS: no new member has started Redis. A replica that lost its link leaves the
# backlog active. So does a backup, but a lone Sentinel starts no replica.
is_only_copy() {
  local info
  info=$(redis "$LOCALHOST" INFO replication | tr -d '\r')
  has "$info" repl_backlog_active:0 && return
  [ "$1" = 1 ] && has "$info" role:master && has "$info" connected_slaves:0
}

# While the release grows, each new member has a Sentinel that subscribes here, and a replica that
# must get every write. Clients only wait during a pause, but a long one would start a failover.
confirm_writes() {
  local members
  members=$(redis "$LOCALHOST" PUBSUB NUMSUB __sentinel__:hello | grep -x '[1-9][0-9]*') || return
  ! is_only_copy "$members" || return
  touch "$HAD_MEMBERS"
  # WAIT waits for the last write of its own connection, which is the PUBLISH.
  printf '%s\n' MULTI 'PUBLISH __scripts__ stop' "CLIENT PAUSE $PAUSE_MS WRITE" EXEC \
    "WAIT $members $CONFIRM_MS" | redis "$LOCALHOST" | tail -n 1 | grep -qx "$members" && return
  log "rejecting writes until $members replicas have them all"
  printf '%s\n' 'CONFIG SET min-replicas-to-write 99' 'CLIENT UNPAUSE' 'PUBLISH __scripts__ stop' \
    "WAIT $members 0" | timeout "$STOP_SECONDS" "$CLI" $CLI_OPTIONS > /dev/null
}

main() {
  prepare_container /data
  rm -f "$REDIS_CONF"
  if has_successor; then
    touch "$HAD_MEMBERS"
    wait_while has_successor 'the release is growing, and a new member takes over'
  fi
  wait_while had_other_members 'this volume is from a release of several members, and may be' \
    'stale. Set members back, and delete this pod. To shrink, restore a backup into a new release.'
  wait_while has_other_format 'appendonly was changed, and Redis would not load the data on this' \
    'volume. Change it back, and delete this pod.'
  prepare_disk
  {
    print_template '' /etc/redis/redis.conf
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
