#!/bin/sh
# Called by: init.sh, each time it starts the server.
# Changes:   turns on active defragmentation. In redis.conf, the directive would keep a server from
#            starting if that was built without its bundled jemalloc.
. /etc/redis/library.sh

# Any other reply means that the server is not listening yet, or is busy.
while sleep "$BUSY_SECONDS"; do
  reply=$(redis "$LOCALHOST" CONFIG SET activedefrag yes)
  case $reply in
    OK)
      log 'active defragmentation is on'
      exit
      ;;
    *activedefrag*)
      log "running without active defragmentation: $reply"
      exit
      ;;
  esac
done
