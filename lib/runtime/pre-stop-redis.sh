#!/bin/sh
# Runs in the container of redis before SIGTERM.
. /etc/redis/library.sh

touch /run/redis/fixed-priority /run/redis/started   # for ready.sh: no other priority, and no new certificate
sh /etc/redis/ready.sh > /dev/null                   # deletes the file of a BGSAVE, if there is one

# A member that stops must not be promoted. Within a second, all sentinels read its new priority.
ask_redis 127.0.0.1 CONFIG SET replica-priority 0 > /dev/null
sleep 1.2
if [ "$(ask_redis 127.0.0.1 ROLE | head -n 1)" != master ]; then exit; fi

# in_sync [ADDRESS]: whether this replica, or any, gets each write, according to `connected`
in_sync() { case $connected in *"${1:+ip=$1,port=6379,}state=online,offset="[1-9]*) true ;; *) false ;; esac; }

# While all replicas get a copy of the whole data, a failover would lose writes. Wait until one of them has loaded it, for half a minute at most.
tries=0
while [ $tries -lt 60 ]; do
  connected=$(ask_redis 127.0.0.1 INFO replication)
  case $connected in *state=*) in_sync && break ;; *) break ;; esac
  sleep 0.5; tries=$((tries + 1))
done

# If a replica is in sync, Sentinel must not promote another one, which has old data.
for replica in $OTHERS; do
  if in_sync && ! in_sync "$replica"; then ask_redis "$replica" CONFIG SET replica-priority 0 > /dev/null; fi
done

ask_redis 127.0.0.1 CONFIG SET hz 100 > /dev/null   # redis will see SIGTERM within 10 ms, not 100
# Once a second, Sentinel reads who is master now. This moves its next look to just after the promotion, which takes half a second.
ask_sentinel 127.0.0.1 SENTINEL DEBUG info-period 10 ping-period 400 > /dev/null
sleep 0.2
ask_sentinel 127.0.0.1 SENTINEL DEBUG info-period 1000 > /dev/null
sleep 0.4

# The rest saves time. After SIGTERM alone, redis waits up to a second for the next report of its replicas, and up to ten for one that is not in sync.
# Asked directly, those in sync tell at once how much they have: ROLE has the offset of a master in line 2, that of a replica in line 5.
ask_redis 127.0.0.1 CLIENT PAUSE 60000 WRITE > /dev/null
offset=$(ask_redis 127.0.0.1 ROLE | sed -n 2p)
tries=0 connected=$(ask_redis 127.0.0.1 INFO replication)
case $connected in *connected_slaves:0*) ;; *) in_sync || exit 0 ;; esac
for replica in $OTHERS; do
  in_sync "$replica" || continue
  until [ "$(ask_redis "$replica" ROLE | sed -n 5p)" -ge "$offset" ]; do
    tries=$((tries + 1))
    if [ $tries = 5 ]; then exit; fi
  done
done
ask_redis 127.0.0.1 CONFIG SET shutdown-timeout 0 > /dev/null   # Those in sync have everything. SIGTERM follows, and redis ends without waiting for them again.
