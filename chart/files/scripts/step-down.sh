#!/bin/sh
# Called by: this pod's Sentinel, whenever it learns of a new master (client-reconfig-script).
# Usage:     without arguments by sentinel.sh, in case the previous Sentinel exited before that
# Changes:   saves Sentinel's state. If this pod's Redis was the master and still acts as one, makes
#            it a replica, or ends it if it hangs. Has a replica follow the new master.
# Sentinel would wait 8 seconds to do that, and could meanwhile promote it again, with stale data.
. /etc/redis/library.sh
. /etc/redis/writes.sh

# step_down NEW_MASTER
step_down() {
  log "replaced by $1: stepping down"
  [ ! -e "$STOPPING" ] || send "$LOCALHOST" "$STOP_LISTENING" > /dev/null
  demote "$LOCALHOST" "$1"
}

# after_switch NEW_MASTER: Sentinel kills this script after a minute, and runs it again later.
after_switch() {
  local info
  if ! info=$(local_info); then
    case $info in
      '' | BUSY*) end_if_hung ;; # not one that is only starting
    esac
    until info=$(local_info); do
      sleep "$RETRY_SECONDS"
    done
  fi
  ! is_master "$info" || [ "$(named_master)" != "$1" ] || step_down "$1"
}

# follow OLD_MASTER NEW_MASTER: gather_replicas may not have reached this replica.
follow() {
  has "$(local_info)" "master_host:$1" && [ "$(named_master)" = "$2" ] &&
    replicate "$LOCALHOST" 6379 "$2"
}

# A replica that has just been promoted, and is about to be announced, is not held back yet.
after_start() {
  local master
  is_master "$(local_info)" || return 0
  master=$(current_master)
  if has "$OTHERS" "$master" && has "$(redis "$LOCALHOST" CONFIG GET replica-announced)" no; then
    step_down "$master"
  fi
}

if [ $# = 0 ]; then
  after_start
else
  save_state &
  case $SELF in
    "$4") after_switch "$6" ;;
    "$6") ;;
    *) follow "$4" "$6" ;;
  esac
  wait
fi
