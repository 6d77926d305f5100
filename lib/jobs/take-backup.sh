#!/bin/sh
# Runs before init.sh in a release with a restore. The first member takes the backup if, and only if, no member has data.
# The pod sets RESTORE: the address of the Job that has loaded the backup.
. /etc/redis/library.sh
. /etc/redis/server.sh
start_redis() { cd /; rm -rf /data/restore; exec sh /etc/redis/init.sh; }
fail() { log "could not take the backup: $*"; exit 1; }
if [ "$SELF" != "${MEMBERS%% *}" ] || [ -e "/data/$DATA_FILES" ] || [ -e "/data/$OTHER_FILES" ]; then start_redis; fi

log 'asking the other members whether they have data'
all_empty=no
until [ $all_empty = yes ]; do
  all_empty=yes
  for member in $OTHERS; do
    case $(ask_redis "$member" INFO) in
      *:keys=* | *role:master* | *link_status:up*) log "no restore: $member has data or a master"; start_redis ;;
      *loading:0*role:slave*) ;;
      *) all_empty=no ;;
    esac
  done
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
