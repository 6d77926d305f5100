#!/bin/sh
# Runs before init.sh in a release with a restore. If no member has data, and only then, the one that the sentinels name takes the backup. In a new
# release that is the first member. The pod sets RESTORE: the address of the Job that has loaded the backup.
. /etc/redis/library.sh
. /etc/redis/server.sh
start_redis() { cd /; rm -rf /data/restore; exec sh /etc/redis/init.sh; }
fail() { log "could not take the backup: $*"; exit 1; }
if [ -e "/data/$DATA_FILES" ] || [ -e "/data/$OTHER_FILES" ]; then start_redis; fi

# An empty member never gets to init.sh as the master, which would start the release without the backup.
told=''
while :; do
  master=$(find_master) reason=''
  case $master in '') reason='the sentinels name no master yet' ;; "$SELF") ;; *) start_redis ;; esac
  for member in $OTHERS; do
    case $(ask_redis "$member" INFO) in
      *:keys=* | *loading:1* | *role:master*) reason="$member has data, which no backup replaces: /etc/redis/README says how it becomes master"; break ;;
      *slave_priority:0*) ;;
      *) reason=${reason:-"$member does not wait as an empty replica yet"} ;;
    esac
  done
  if [ -z "$reason" ]; then break; fi
  if [ "$reason" != "$told" ]; then log "waiting: $reason"; told=$reason; fi
  sleep 0.5
done
case $RESTORE in *'$('*) fail "Kubernetes does not know the Service of the Job: $RESTORE" ;; esac

tries=0
has_copied() {
  tries=$((tries + 1))
  if [ $((tries % 120)) = 0 ]; then log "still waiting. If the Job has ended, delete it and apply again. $(last_warnings)"; fi
  says master_link_status:up INFO replication
}
has_written() {
  if says aof_last_bgrewrite_status:err INFO persistence; then fail "$(last_warnings)"; fi
  case $(ask_here INFO persistence) in *aof_enabled:1*aof_rewrite_in_progress:0*aof_rewrite_scheduled:0*) true ;; *) false ;; esac
}

# In a folder of its own, so that init.sh never finds half a backup.
mkdir -p /data/restore; cd /data/restore || exit 1
lock_folder
rm -rf appendonlydir ./*.rdb temp-*   # of an earlier try
log 'waiting for the backup from the Job'
start_replica "$RESTORE"
wait_until has_copied
ask_here REPLICAOF NO ONE > /dev/null
if [ "$DATA_FILES" = dump.rdb ]; then says OK SAVE; else says OK CONFIG SET appendonly yes && wait_until has_written; fi || fail "$(last_warnings)"
stop_server
mv "$DATA_FILES" /data || exit 1
log 'the backup is on the volume'
start_redis
