#!/bin/sh
# Called by: Kubernetes, as an init container of an app. Waits until a Sentinel names a master
#            that answers.
# Changes:   nothing.
#
#   always                     REDIS_SENTINELS (host:port,host:port), REDIS_SENTINEL_MASTER
#   with a password            REDIS_PASSWORD, REDIS_SENTINEL_PASSWORD
#   with users                 REDIS_USERNAME, REDIS_SENTINEL_USERNAME
#   with TLS                   REDIS_TLS_CA: the CA certificate
#   with client certificates   REDIS_TLS_DIR: the directory with tls.crt and tls.key
#
# This text is part of the app's manifest, where Flux may replace variables that have braces.

cli=$(command -v redis-cli || command -v valkey-cli)

# The CLI reads the CA from a file, and there may be no writable directory: it goes through stdin.
options=
if [ -n "$REDIS_TLS_CA" ]; then
  options='--tls --cacert /dev/stdin'
fi
if [ -n "$REDIS_TLS_DIR" ]; then
  options="$options --cert $REDIS_TLS_DIR/tls.crt --key $REDIS_TLS_DIR/tls.key"
fi

# ask USER PASSWORD HOST PORT COMMAND...
ask() (
  [ -z "$1" ] || options="--user $1 $options"
  password=$(printf '%s' "$2") # drops trailing newlines
  [ -z "$password" ] || export REDISCLI_AUTH="$password"
  host=$3
  port=$4
  shift 4
  timeout 2 "$cli" $options -h "$host" -p "$port" "$@" 2>&1 << CA
$REDIS_TLS_CA
CA
)

while true; do
  for sentinel in $(printf '%s' "$REDIS_SENTINELS" | tr ',' ' '); do
    host=$(echo "$sentinel" | sed 's/:[^:]*$//')
    port=$(echo "$sentinel" | sed 's/.*://')
    set -- $(ask "$REDIS_SENTINEL_USERNAME" "$REDIS_SENTINEL_PASSWORD" "$host" "$port" \
      SENTINEL GET-MASTER-ADDR-BY-NAME "$REDIS_SENTINEL_MASTER")
    [ $# = 2 ] || continue
    if [ "$(ask "$REDIS_USERNAME" "$REDIS_PASSWORD" "$1" "$2" ROLE | head -n 1)" = master ]; then
      echo "master at $1:$2"
      exit 0
    fi
  done
  echo 'waiting for a master'
  sleep 1
done
