#!/bin/sh
# Called by: Kubernetes, as an init container of an application.
# Changes:   nothing. Exits when a Sentinel names a master that answers.
# Reads:     REDIS_SENTINELS (host:port,host:port) and REDIS_SENTINEL_MASTER; if the release needs
#            them, REDIS_[SENTINEL_]USERNAME, REDIS_[SENTINEL_]PASSWORD, REDIS_TLS_CA (the CA
#            certificate itself) and REDIS_TLS_DIR (the directory with tls.crt and tls.key).
# This text is part of the application's manifest, where Flux may substitute variables in braces.
# So it has none.

print_tls_options() {
  if [ -n "$REDIS_TLS_CA" ]; then
    echo '--tls --cacert /dev/stdin' # there may be no writable directory for a file
  fi
  if [ -n "$REDIS_TLS_DIR" ]; then
    echo "--cert $REDIS_TLS_DIR/tls.crt --key $REDIS_TLS_DIR/tls.key"
  fi
}

# ask USER PASSWORD HOST PORT COMMAND...
ask() (
  user=$1
  password=$(printf '%s' "$2") # without a trailing newline
  host=$3
  port=$4
  shift 4
  if [ -n "$user" ]; then
    set -- --user "$user" "$@"
  fi
  if [ -n "$password" ]; then
    export REDISCLI_AUTH="$password"
  fi
  cli=$(command -v redis-cli || command -v valkey-cli)
  # shellcheck disable=SC2046 # several options
  printf '%s\n' "$REDIS_TLS_CA" |
    timeout 2 "$cli" $(print_tls_options) -h "$host" -p "$port" "$@" 2>&1
)

# master_named_by HOST:PORT: prints the host and the port of the master, or an error.
master_named_by() {
  ask "$REDIS_SENTINEL_USERNAME" "$REDIS_SENTINEL_PASSWORD" \
    "$(echo "$1" | sed 's/:[^:]*$//')" "$(echo "$1" | sed 's/.*://')" \
    SENTINEL GET-MASTER-ADDR-BY-NAME "$REDIS_SENTINEL_MASTER"
}

# is_master HOST PORT
is_master() {
  [ $# = 2 ] && [ "$(ask "$REDIS_USERNAME" "$REDIS_PASSWORD" "$@" ROLE | head -n 1)" = master ]
}

print_master() {
  for sentinel in $(echo "$REDIS_SENTINELS" | tr ',' ' '); do
    # shellcheck disable=SC2046 # a host and a port
    set -- $(master_named_by "$sentinel")
    if is_master "$@"; then
      echo "master at $1:$2"
      return 0
    fi
  done
  return 1
}

main() {
  until print_master; do
    echo 'waiting for a master'
    sleep 1
  done
}

main
