#!/bin/sh
# Called by: sentinel.sh. Runs beside Sentinel for as long as that runs.
# Changes:   resets this pod's Sentinel after a failover.
# Valkey's Sentinel never forgets that a peer reported the previous master as down (master_down).
# If it were cut off later, it would count that vote and replace a healthy master.
. /etc/redis/library.sh

has_stale_votes() {
  case $(sentinel SENTINELS "$MASTER_NAME") in
    *master_down*) true ;;
    *) false ;;
  esac
}

# RESET forgets the replicas and learns them again from the master, so all members must be back.
# Other replicas, such as that of a finished backup, may be gone for good and do not count.
is_settled() {
  local linked
  linked=$(sentinel_info REPLICAS | grep -e ^flags: -e ^master-link-status: | paste - - |
    grep -c '^flags:slave.master-link-status:ok$')
  [ "$linked" -ge $((MEMBER_COUNT - 1)) ] && has "$(sentinel_info MASTER)" flags:master
}

while sleep "$IDLE_SECONDS"; do
  if has_stale_votes && is_settled; then
    log 'resetting Sentinel, which still holds votes against the previous master'
    sentinel RESET "$MASTER_NAME" > /dev/null
  fi
done
