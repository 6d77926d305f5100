#!/bin/sh
# Starts redis: as a replica of the master that the sentinels name, or as that master.
. /etc/redis/library.sh
cd /data || exit 1   # redis writes its files into this folder
lock_folder          # redis holds this lock until it ends
rm -f temp-*         # files that redis was writing when it was killed

# After a crash, Sentinel could promote this member by what it read of the previous run. It reads again when that is a second old.
if [ -e /run/redis/started ]; then sleep 1; fi

# redis loads DATA_FILES. They may lack data if OTHER_FILES are newer: a copy of the master was cut short, or `appendonly` was changed. A last BGSAVE looks the same.
complete=no newest=''
for file in appendonlydir/*.incr.aof dump.rdb; do
  if [ -f "$file" ] && { [ -z "$newest" ] || [ "$file" -nt "$newest" ]; }; then newest=$file; fi
done
case $newest in
  "$DATA_FILES"*)
    complete=yes
    # For a person who has to choose a copy. A repair by redis changes the time of the file, so `last-write` keeps it until ready.sh deletes that.
    if [ ! -e last-write ]; then touch -r "$newest" last-write; fi
    log "last write on this volume: $(date -u -r last-write +%FT%TZ)"
    ;;
esac

# may_lead: the sentinels name this member as master. May it start with the data on its disk?
may_lead() {
  others_wait=yes others_have_data=no   # waiting: they run, and none can be promoted
  for member in $OTHERS; do
    info=$(ask_redis "$member" INFO)
    case $info in *slave_priority:0*) ;; *) others_wait=no ;; esac   # 0: Sentinel can't promote it
    case $info in *:keys=* | *loading:1*) others_have_data=yes ;; esac
  done
  if [ $complete = yes ]; then
    # After a power cut, a member that kept running has newer data. Sentinel gets 40 seconds to promote it.
    [ $others_wait = yes ] || [ $(($(date +%s) - named_at)) -gt 40 ]
  else
    # The first boot
    [ $others_wait = yes ] && [ $others_have_data = no ] && [ -z "$newest" ]
  fi
}

log 'asking the sentinels who is master'
named='' named_at=$(date +%s) told=no
while :; do
  MASTER=$(find_master)
  if [ "$MASTER" != "$named" ]; then
    log "they name ${MASTER:-no master}"
    named=$MASTER named_at=$(date +%s) told=no
  fi
  if [ -n "$MASTER" ] && { [ "$MASTER" != "$SELF" ] || may_lead; }; then break; fi
  if [ $told = no ] && [ $(($(date +%s) - named_at)) -gt 45 ]; then
    told=yes
    if [ -z "$MASTER" ]; then log 'the sentinels do not agree on a master. They say:' $(for member in $MEMBERS; do ask_master "$member"; done)
    elif [ $others_have_data = yes ]; then log 'others have data, and that of this member is missing or incomplete: /etc/redis/README says how to choose another master'
    elif [ -n "$newest" ]; then log "its data is in $newest: change appendonly back"
    else log 'it has no data, and the first boot needs all members'; fi
  fi
  sleep 0.5
done

if [ "$MASTER" = "$SELF" ]; then role=master; else role=replica; fi
log "starting redis with $role.conf"
{
  users redis
  fill_template /etc/redis/redis.conf "/etc/redis/$role.conf"
  setting masterauth "$REDISCLI_AUTH"
} > /run/redis/redis.conf
rm -f /run/redis/fixed-priority; touch /run/redis/started   # for ready.sh and the next start
exec "$SERVER" /run/redis/redis.conf
