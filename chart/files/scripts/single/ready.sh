#!/bin/sh
# Called by: the kubelet, as the startup and readiness probe.
# Changes:   nothing.
. /etc/redis/library.sh

info=$(redis "$LOCALHOST" INFO persistence replication | tr -d '\r')
case $info in
  # Stay in the Service, so that new clients get this error instead of "connection refused".
  *'max number of clients reached'*) exit 0 ;;
esac
if has "$info" loading:1; then
  die 'loading its data'
elif has "$info" role:slave; then
  die 'no longer the master'
elif ! has "$info" role:master; then
  die "no answer from Redis; see its log. $info"
fi
