#!/bin/sh
# Called by: Kubernetes, as an init container of an application.
# Changes:   nothing. Exits when a master answers at the host.
# Reads:     REDIS_HOST and REDIS_PORT; if the release needs them, REDIS_USERNAME, REDIS_PASSWORD,
#            REDIS_TLS_CA (the CA certificate itself) and REDIS_TLS_DIR (with tls.crt and tls.key).
# This text is part of the application's manifest, where Flux may substitute variables in braces.
# So it has none.

# print_role OPTION...: prints "master", an error, or nothing after a timeout.
print_role() {
  cli=$(command -v redis-cli || command -v valkey-cli)
  printf '%s\n' "$REDIS_TLS_CA" | timeout 2 "$cli" "$@" ROLE 2>&1 | head -n 1
}

set -- -h "$REDIS_HOST" -p "$REDIS_PORT"
if [ -n "$REDIS_USERNAME" ]; then
  set -- "$@" --user "$REDIS_USERNAME"
fi
if [ -n "$REDIS_PASSWORD" ]; then
  REDISCLI_AUTH=$(printf '%s' "$REDIS_PASSWORD") # without a trailing newline
  export REDISCLI_AUTH
fi
if [ -n "$REDIS_TLS_CA" ]; then
  set -- "$@" --tls --cacert /dev/stdin # there may be no writable directory for a file
fi
if [ -n "$REDIS_TLS_DIR" ]; then
  set -- "$@" --cert "$REDIS_TLS_DIR/tls.crt" --key "$REDIS_TLS_DIR/tls.key"
fi

until role=$(print_role "$@") && [ "$role" = master ]; do
  echo "waiting for a master at $REDIS_HOST: $role"
  sleep 1
done
