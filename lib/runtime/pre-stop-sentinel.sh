#!/bin/sh
# Runs in the container of Sentinel before SIGTERM. If redis was the master, this Sentinel leads the failover (sentinel.sh). So it stays until
# the sentinels name the new master, or for three seconds after the end of redis.
. /etc/redis/library.sh
flock /data/lock true   # waits until redis has ended

# When all pods stop, all replicas have priority 0, and there is no failover to wait for.
if [ "$(ask_sentinel 127.0.0.1 SENTINEL REPLICAS "$MASTER_NAME" | sed -n '/^slave-priority$/ { n; p; }' | sort -u)" = 0 ]; then exit; fi

end=$(($(date +%s) + 3))
while [ "$(date +%s)" -le $end ]; do
  case $(find_master) in '' | "$SELF") sleep 0.1 ;; *) exit ;; esac
done
