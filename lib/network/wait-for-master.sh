#!/bin/sh
# An application's init container: waits until a Sentinel names a master that answers. It reads the
# variables of connection.env(), and REDIS_TLS_DIR, the directory of a client certificate.
#
# Flux substitutes variables with braces in the application's manifest, so this script has none.

cli=$(command -v redis-cli || command -v valkey-cli)

options=
if [ -n "$REDIS_TLS_CA" ]; then
  # redis-cli reads the CA from a file, and there may be no writable directory.
  options='--tls --cacert /dev/stdin'
fi
if [ -n "$REDIS_TLS_DIR" ]; then
  options="$options --cert $REDIS_TLS_DIR/tls.crt --key $REDIS_TLS_DIR/tls.key"
fi

ask() ( # USER PASSWORD HOST PORT COMMAND...
  if [ -n "$1" ]; then
    options="--user $1 $options"
  fi
  password=$(printf '%s' "$2") # drops trailing line breaks
  if [ -n "$password" ]; then
    export REDISCLI_AUTH="$password"
  fi
  host=$3
  port=$4
  shift 4
  # shellcheck disable=SC2086
  timeout 2 "$cli" $options -h "$host" -p "$port" "$@" 2>&1 << CA
$REDIS_TLS_CA
CA
)

while :; do
  for sentinel in $(printf '%s' "$REDIS_SENTINELS" | tr ',' ' '); do
    host=$(echo "$sentinel" | sed 's/:[^:]*$//')
    port=$(echo "$sentinel" | sed 's/.*://')
    # shellcheck disable=SC2046
    set -- $(ask "$REDIS_SENTINEL_USERNAME" "$REDIS_SENTINEL_PASSWORD" "$host" "$port" \
      SENTINEL GET-MASTER-ADDR-BY-NAME "$REDIS_SENTINEL_MASTER")
    [ $# -eq 2 ] || continue
    if [ "$(ask "$REDIS_USERNAME" "$REDIS_PASSWORD" "$1" "$2" ROLE | head -n 1)" = master ]; then
      echo "master at $1:$2"
      exit 0
    fi
  done
  echo 'waiting for a master'
  sleep 1
done
