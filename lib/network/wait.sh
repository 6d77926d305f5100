# shellcheck shell=sh
# Sourced by: nothing. It follows the topology's `is_ready` in an application's init container.
# Changes:    nothing. Exits when `is_ready` succeeds, and logs each reply until then.
# Reads:      if the release needs them, REDIS_CLI_OPTIONS, REDIS_TLS_CA (the CA certificate itself)
#             and REDIS_TLS_DIR (the directory with tls.crt and tls.key).
# The code is part of the application's manifest, where Flux may substitute variables in braces.
# So it has none.

# run_cli USER PASSWORD HOST PORT COMMAND...
run_cli() (
  user=$1
  # This drops a trailing newline.
  password=$(printf '%s' "$2")
  host=$3
  port=$4
  shift 4
  if [ -n "$user" ]; then
    set -- --user "$user" "$@"
  fi
  if [ -n "$password" ]; then
    export REDISCLI_AUTH="$password"
  fi
  if [ -n "$REDIS_TLS_DIR" ]; then
    cd "$REDIS_TLS_DIR" || exit
  fi
  cli=$(command -v redis-cli || command -v valkey-cli)
  printf '%s\n' "$REDIS_TLS_CA" |
    timeout 2 "$cli" $REDIS_CLI_OPTIONS -h "$host" -p "$port" "$@" 2>&1
)

# ask USER PASSWORD HOST PORT COMMAND...: sets `reply`, and logs its first line.
ask() {
  reply=$(run_cli "$@" || echo 'no reply within two seconds')
  echo "$3:$4: $(echo "$reply" | head -n 1)"
}

until is_ready; do
  echo 'waiting for a master'
  sleep 1
done
