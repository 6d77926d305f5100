#!/bin/sh
# The startup probe and the readiness probe of redis.
. /etc/redis/library.sh

# With TLS: redis reads a renewed certificate at once, Sentinel when it starts again.
if [ /run/tls/tls.crt -nt /run/redis/started ] &&
  [ "$(ask_redis 127.0.0.1 CONFIG SET tls-ca-cert-file /run/tls/ca.crt tls-cert-file /run/tls/tls.crt tls-key-file /run/tls/tls.key)" = OK ]; then
  touch /run/redis/started
  ask_sentinel 127.0.0.1 SHUTDOWN > /dev/null
fi

info=$(ask_redis 127.0.0.1 INFO)
case $info in
  *loading:1*) echo 'loading its data'; exit 1 ;;
  *role:master*) priority=0 ;;
  *link_status:up*) priority=100 ;;
  *) echo 'not in sync with the master; if that one is lost, see /etc/redis/README'; exit 1 ;;
esac

case $info in
  *aof_rewrite_in_progress:0*aof_rewrite_scheduled:0*role:slave*)
    # All data is in DATA_FILES. OTHER_FILES are not needed: the copy that the master has sent, the file of a BGSAVE, or the data before a change of `appendonly`.
    if [ -e "/data/$OTHER_FILES" ]; then rm -rf "/data/$OTHER_FILES"; fi
    ;;
  *role:slave*slave_priority:0*) echo 'writing its copy to the disk'; exit 1 ;;
esac

# After BGSAVE on an idle master, dump.rdb is newer than the append-only file. init.sh would take it for a copy of the master that was not complete.
case $OTHER_FILES$info in dump.rdb*aof_enabled:1*aof_rewrite_in_progress:0*aof_rewrite_scheduled:0*role:master*) rm -f /data/dump.rdb ;; esac

# A replica can be promoted from now on. A master gets priority 0, because it may come back as a replica with old data.
case $info in *role:master* | *slave_priority:0*) if [ ! -e /run/redis/fixed-priority ]; then ask_redis 127.0.0.1 CONFIG SET replica-priority $priority > /dev/null; fi ;; esac
if [ -e /data/last-write ]; then rm -f /data/last-write; fi   # of init.sh

# For Valkey 9.1: a sentinel that heard from another one that the old master was down (master_down) believes it for ever. Cut off later, it would replace a
# healthy master. RESET makes it learn all replicas again from the master, and so has to wait until the failover is over and the old master is one of them.
case $info in *valkey_version:*) ;; *) exit 0 ;; esac
case $(ask_sentinel 127.0.0.1 SENTINEL SENTINELS "$MASTER_NAME") in
  *master_down*)
    case $(ask_sentinel 127.0.0.1 SENTINEL MASTER "$MASTER_NAME"; ask_sentinel 127.0.0.1 SENTINEL REPLICAS "$MASTER_NAME") in
      *s_down* | *master-link-status?err* | *failover_in_progress*) ;;
      *) ask_sentinel 127.0.0.1 SENTINEL RESET "$MASTER_NAME" > /dev/null ;;
    esac
    ;;
esac
