#!/bin/sh
# Starts redis as a replica of the source. After the takeover, starts it by init.sh, as in every release.
. /etc/redis/source.sh
cd /data || exit 1
lock_folder

until is_watched || [ -n "$(find_master)" ]; do
  # A standby must also run when the source is lost.
  if find_source || [ -n "$STANDBY" ]; then
    log "following $SOURCE"
    {
      users redis
      fill_template /etc/redis/redis.conf
      echo "replicaof $SOURCE"
      setting masterauth "$(source_password)"
      # The sentinels of the source never promote this replica, and do not name it to clients.
      echo 'replica-priority 0'
      echo 'replica-announced no'
      # A replica that becomes master shows a standby to the sentinels there for a moment. They ignore one without an address.
      if [ -n "$STANDBY" ]; then echo "replica-announce-ip $POD_NAME.standby.invalid"; fi
    } > /run/redis/redis.conf
    touch /run/redis/fixed-priority   # for ready.sh
    exec "$SERVER" /run/redis/redis.conf
  fi
  if [ "$reason" != "$previous" ]; then log "cannot follow: $reason"; previous=$reason; fi
  sleep 1
done
exec sh /etc/redis/init.sh
