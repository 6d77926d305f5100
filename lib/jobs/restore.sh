#!/bin/sh
# The second container of a restore: a server loads the backup, and offers it until the release has a master. The first member takes it by take-backup.sh.
. /etc/redis/library.sh
. /etc/redis/server.sh
cd /backup || exit 1
give_up() { log "$*"; exit 3; }   # after exit code 3, Kubernetes does not start the Job again

fail() { give_up "The backup is damaged, or of an engine that this one can't read, and nothing was changed: $*"; }
start_server "$(grep -E '^(tls-)?port ' /etc/redis/redis.conf)"
wait_until says PONG PING
count=$(keys | cut -d ' ' -f 2)
log "loaded $count keys, waiting for the first member to take them"

fail() { log "The server with the backup has ended: $*"; exit 1; }
has_master() { master=$(find_master); [ -n "$master" ] && [ "$(ask_redis "$master" ROLE | head -n 1)" = master ]; }
wait_until has_master
if says sync_full:0 INFO stats; then
  give_up 'Nothing was changed, because the release is not new. To keep its data, remove the setting restore, and delete this Job.'
fi
log "The release has started with the backup: $count keys."
if [ -e /dev/termination-log ]; then echo "$count keys from $(cat name)" > /dev/termination-log; fi   # for `cdk8s-redis-ha status`
