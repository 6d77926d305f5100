#!/bin/sh
# Called by: Kubernetes, as the command of the container "sentinel".
# Usage:     sentinel.sh [ENTRYPOINT]   the container's command, if that is another script
# Changes:   writes SENTINEL_CONF, keeping the last master and the epochs, and saves those on the
#            volume. Runs Sentinel and the SENTINEL_HELPERS of release.env, and stays PID 1 to hold
#            SIGTERM back: see exit_after_failover. A clean exit of Sentinel, or the end of a
#            helper, restarts them all; a crash of Sentinel ends the container.
. /etc/redis/startup.sh

ENTRYPOINT=${1:-$0}
LAST_CONF=$(last_conf)

# Recreated Services have new addresses. The comment "# members", which Sentinel preserves when it
# rewrites its file, lists the old ones: the position of the old address gives the new one.
remembered_master() {
  local address position
  [ -e "$LAST_CONF" ] || return 0
  address=$(awk '$2 == "monitor" { print $4 }' "$LAST_CONF")
  position=$(sed -n 's/^# members //p' "$LAST_CONF" | tr ' ' '\n' | grep -nxF "$address")
  [ -z "$position" ] || list_members | sed -n "${position%%:*}p"
}

# The saved address may be from another list, if Services were recreated or members were added.
has_unknown_master() {
  grep -qs '^sentinel monitor' "$LAST_CONF" && [ -z "$(remembered_master)" ]
}

# The last resort is a guess, pod 0: see has_witnesses in init.sh. INITIAL_MASTER is set
# only in a migration, once the release has taken over from the source.
initial_master() {
  local master
  master=$(remembered_master)
  master=${master:-${INITIAL_MASTER:-$(current_master)}}
  echo "${master:-${MEMBERS%% *}}"
}

# print_config MASTER
print_config() {
  local member epochs='current|config|leader'
  print_template "$1" /etc/redis/sentinel.conf |
    sed "s/@DOWN_AFTER@/$(own_down_after)/"
  print_users sentinel
  if [ -n "${REDISCLI_AUTH:-}" ]; then
    print_setting "sentinel auth-pass $MASTER_NAME" "$REDISCLI_AUTH"
    print_setting 'sentinel sentinel-pass' "$REDISCLI_AUTH"
  fi

  # Sentinels discover each other through Redis, which waits for them. So list everyone up front.
  echo "sentinel myid $(sentinel_id "$SELF")"
  for member in $OTHERS; do
    echo "sentinel known-sentinel $MASTER_NAME $member 26379 $(sentinel_id "$member")"
  done
  list_members | grep -vxF "$1" | sed "s/.*/sentinel known-replica $MASTER_NAME & 6379/"

  # The config-epoch belongs to the saved master. With it, no Sentinel could correct a guess.
  ! has_unknown_master || epochs='current|leader'
  # The saved epochs may be under an earlier masterName.
  grep -sE "^sentinel ($epochs)-epoch " "$LAST_CONF" |
    sed -E "s/epoch [^ ]+ /epoch $MASTER_NAME /"
  echo "# members $MEMBERS"
}

# If this pod's Redis is the master, this Sentinel leads the failover and must outlive it.
exit_after_failover() {
  wait_for_redis_exit
  flock "$ORDER_LOCK" true
  retry "$FAILOVER_END_SECONDS" no_failover_in_progress
  save_state
  exit 0
}

# kill_tree PID: kills a process and its descendants.
kill_tree() {
  local child
  kill -STOP "$1" 2> /dev/null || return # so that it starts no more of them
  for child in $(list_children "$1"); do
    kill_tree "$child"
  done
  kill -KILL "$1"
}

list_children() {
  grep -lsx "PPid:.$1" /proc/[0-9]*/status | cut -d / -f 3
}

# A container that restarts makes its pod unready, and from Kubernetes 1.37 on, a rollout deletes
# all such pods at once. The helpers start over too, because they set up and trust one Sentinel.
restart_in_place() {
  local pid
  log 'Sentinel has ended; starting over'
  for pid in $helper_pids; do
    kill_tree "$pid"
  done
  save_state
  ! may_end_sentinel "$KNOCK_SECONDS" || exit 0
  exec sh "$ENTRYPOINT"
}

# run_helper SCRIPT: one that ends may have left Sentinel suspended, or with shorter waits.
run_helper() {
  sh "/etc/redis/$1" "$sentinel_pid"
  start_over "$sentinel_pid"
}

main() {
  helper_pids=''
  prepare_container /data/sentinel
  check_volume
  master=$(initial_master)
  print_config "$master" > "$SENTINEL_CONF.new"
  mv "$SENTINEL_CONF.new" "$SENTINEL_CONF"
  rm -f "$SAVED_CONF".?????? # a Sentinel that ran on this volume may have left a temporary copy
  rm -f "$GONE" "$STARTING_OVER"
  save_state || log "the volume is full: Sentinel's state is not saved"

  log "starting Sentinel; the master is $master"
  trap exit_after_failover TERM
  "$SERVER" "$SENTINEL_CONF" --sentinel 9>&- & # step-down.sh may outlive it, but not with the lock
  sentinel_pid=$!
  for helper in $SENTINEL_HELPERS; do
    (exec 9>&- && run_helper "$helper") &
    helper_pids="$helper_pids $!"
  done
  sh /etc/redis/step-down.sh 9>&- &
  wait "$sentinel_pid"
  status=$?
  [ "$status" = 0 ] || [ -e "$STARTING_OVER" ] || exit "$status"
  restart_in_place
}

main
