#!/bin/sh
# Called by: sentinel.sh. Runs beside Sentinel for as long as that runs.
# Changes:   the name of its own connection to Sentinel, which other pods read with disk_report,
#            even while this pod's Redis can't start. Saves Sentinel's state when that has changed.
. /etc/redis/library.sh
. /etc/redis/disk.sh

saved=''
while sleep "$IDLE_SECONDS"; do
  echo "CLIENT SETNAME disk:$(disk_state):$(last_write)"
  state=$(print_state)
  if [ "$state" != "$saved" ] && save_state 2> /dev/null; then
    saved=$state
  fi
done | "$CLI" $CLI_OPTIONS -p 26379 > /dev/null 2>&1
