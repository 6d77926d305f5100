#!/bin/sh
# Called by: Kubernetes, as the command of the container "redis".
# Changes:   has a replica take over before the server starts and after it ends, corrects
#            nodes.conf, writes REDIS_CONF, and runs the server, with reconcile.sh beside it.
. /etc/redis/startup.sh
. /etc/redis/bus.sh

# Without its data, a master would come back with its slots and no keys.
drop_identity_without_data() {
  if [ -e nodes.conf ] && [ -z "$(ls appendonlydir/*.incr* dump.rdb 2> /dev/null)" ]; then
    log 'the data files are gone: starting as a new node'
    mv nodes.conf nodes.conf.old
  fi
}

# snapshot_has_keys FILE: without keys, a snapshot is a header of about 100 bytes. Keys follow the
# bytes fe 00 fb, which select database 0 and announce its size.
snapshot_has_keys() {
  [ -s "$1" ] || return 1
  [ "$(stat -c %s "$1")" -gt 1024 ] && return
  od -An -v -tx1 "$1" | tr -d '\n' | grep -q 'fe 00 fb'
}

# Even a new server writes a snapshot and an empty AOF, so it is not enough that they exist.
volume_has_keys() {
  local file
  for file in appendonlydir/*.aof; do
    [ -s "$file" ] && return
  done
  for file in appendonlydir/*.rdb dump.rdb; do
    snapshot_has_keys "$file" && return
  done
  return 1
}

# The server would claim the slots of its keys as a cluster of its own, and take writes that the
# real cluster never sees. The container keeps running, so that a person can reach the files.
# Their recovery needs the AOF that prepare_disk has repaired, and LAST_WRITE to compare copies.
halt_without_identity() {
  if [ -s nodes.conf ] || ! volume_has_keys; then
    return
  fi
  log 'waiting: nodes.conf is empty or missing, as after a power cut, but the volume has data.' \
    'Keep the volume, and see "Pods are running but not ready" in the runbooks'
  while true; do
    sleep "$BUSY_SECONDS"
  done
}

# The target of a move saves its new slots and epoch, and then announces them. If it died in
# between, the source has gone on taking writes. So if every node answers and none knows that epoch,
# a released master keeps the slots that it claims. A silent node may know it, and would make the
# source delete the last copy.
undo_unannounced_move() {
  local host
  grep -qs myself,master,nofailover nodes.conf || return 0
  # shellcheck disable=SC2013 # addresses have no spaces
  for host in $(sed -n '/myself/!s/^[^ ]* \([^ ]*\):[0-9]*@.*/\1/p' nodes.conf); do
    redis "$host" CLUSTER NODES || break # each further silent node would delay the start
  done | awk -f /etc/redis/undo-move.awk - nodes.conf > nodes.conf.new &&
    sync nodes.conf.new &&
    mv nodes.conf.new nodes.conf &&
    log 'undid an unannounced move'
  rm -f nodes.conf.new
}

others_answer() {
  for member in $OTHERS; do
    redis_info "$member" > /dev/null || return
  done
}

# has_state HOST WORD
has_state() {
  has "$(redis_info "$1")" "$2"
}

# read_info HOST: sets "info".
read_info() {
  info=$(redis_info "$1")
}

# is_stale REPLICA INFO: it lost touch well before the last write to this disk. After a cut of the
# network, its link still looks up for a minute, but the cluster bus falls silent.
is_stale() {
  local unlinked silent age=$(($(now) - $(last_write)))
  unlinked=$(field "$2" master_link_down_since_seconds)
  silent=$(silence "$1" "$(sed -n 's/ .*myself.*//p' nodes.conf 2> /dev/null)")
  [ "${unlinked:-0}" -gt $((age + TIE_SECONDS)) ] ||
    [ "${silent:-0}" -gt $((age + LAST_HEARD_SECONDS)) ]
}

# A replica that kept running may have more than this disk. FORCE asks the other masters for their
# votes. TAKEOVER needs none, for when most masters went at once.
yield_to_replica() {
  local mode replica info
  for mode in FORCE TAKEOVER; do
    replica=$(successor)
    [ -n "$replica" ] || return
    retry "$REPLY_SECONDS" has_state "$replica" master_link_status:down # it has read all we sent
    retry "$ELECTION_SECONDS" read_info "$replica" || continue
    if is_stale "$replica" "$info"; then
      log "holding back $replica: this disk is newer"
      hold_back "$replica"
    else
      order "$replica" FAILOVER "$mode"
      retry "$ELECTION_SECONDS" has_state "$replica" role:master && return
    fi
  done
}

# The user "replica" is a copy of "default": Valkey moves slots by replaying writes as that user.
# A replica sends its user name only with a password, so a release without one uses a dummy.
print_config() {
  print_template '' /etc/redis/redis.conf /etc/redis/cluster.conf |
    sed "s|@LOCATION@|$POD_NAME/$NODE_NAME/${NODE_ZONE:-none}|"
  print_bus_config
  print_users redis | sed -n 'p; s/^user default on/user replica off/p'
  print_setting masterauth "${REDISCLI_AUTH:-none}"
}

# Returns when the server has exited.
run_server() {
  "$SERVER" "$REDIS_CONF" &
  server=$!
  trap 'kill "$server"' TERM
  for helper in $HELPERS; do
    sh "/etc/redis/$helper" "$server" 9>&- &
  done
  while kill -0 "$server" 2> /dev/null; do
    wait "$server"
    exit_code=$?
  done
}

main() {
  exit_code=1
  prepare_container /data
  copy_bus_key
  recover_from_last_run
  drop_identity_without_data
  if grep -qs 'myself,master.*connected [0-9]' nodes.conf; then
    retry "$REPLICA_SECONDS" others_answer || log 'starting although a replica does not answer'
  fi
  yield_to_replica
  wait_for_same_bus_key
  undo_unannounced_move
  prepare_disk
  halt_without_identity
  rm -f "$LAST_WRITE" "$WAS_RELEASED"
  for repair in $REPAIRS; do
    sh "/etc/redis/$repair"
  done
  print_config > "$REDIS_CONF"
  run_server
  yield_to_replica
  exit "$exit_code"
}

main
