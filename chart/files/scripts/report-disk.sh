#!/bin/sh
# Called by: sentinel.sh. Runs beside Sentinel for as long as that runs.
# Changes:   only the name of its own connection to Sentinel. Other pods read it with disk_report,
#            even while this pod's Redis can't start.
. /etc/redis/library.sh
. /etc/redis/disk.sh

while sleep "$IDLE_SECONDS"; do
  echo "CLIENT SETNAME disk:$(disk_state):$(last_write)"
done | "$CLI" $CLI_OPTIONS -p 26379 > /dev/null 2>&1
