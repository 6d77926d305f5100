#!/bin/sh
# Called by: sentinel.sh. Runs beside Sentinel for as long as that runs.
# Usage:     valkey.sh SENTINEL_PID
# Changes:   stops this pod's Sentinel after an election. sentinel.sh starts it again at once.
# Before Valkey 9.1.4, Sentinel never forgets that a peer reported the previous master as down
# (master_down). If it were cut off later, it would count that vote and replace a healthy master.
# SENTINEL RESET would drop the vote too, but also every member that is down.
. /etc/redis/library.sh

has_stale_votes() {
  case $(sentinel SENTINELS "$MASTER_NAME") in
    *master_down*) has "$(master_flags)" flags:master ;;
    *) false ;;
  esac
}

# The members take turns by the second, so that clients always find a Sentinel.
wait_for_turn() {
  until [ $(($(now) % MEMBER_COUNT)) = "$ORDINAL" ]; do
    sleep "$RETRY_SECONDS"
  done
}

while sleep "$IDLE_SECONDS"; do
  if has_stale_votes && wait_for_turn && has_stale_votes; then
    log 'restarting Sentinel, which still holds votes against the previous master'
    kill "$1"
  fi
done
