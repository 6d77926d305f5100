#!/bin/sh
# Called by: sentinel.sh. Runs beside Sentinel for as long as that runs.
# Changes:   when the certificate is renewed, has Redis reload it and shuts down Sentinel, which
#            reads a certificate only at its start. sentinel.sh restarts it in the same container.
. /etc/redis/library.sh

checksum() {
  cat /run/tls/ca.crt /run/tls/tls.crt /run/tls/tls.key | sha256sum
}

# Redis rejects a certificate that does not match its key, which would keep Sentinel from starting.
reload_redis() {
  configure tls-ca-cert-file /run/tls/ca.crt \
    tls-cert-file /run/tls/tls.crt tls-key-file /run/tls/tls.key
}

at_start=$(checksum)

# The certificate may have been renewed while this script was not running.
until reload_redis; do
  sleep "$IDLE_SECONDS"
done

until [ "$(checksum)" != "$at_start" ] && reload_redis; do
  sleep "$IDLE_SECONDS"
done
log 'Redis has loaded the renewed certificate; restarting Sentinel'
while true; do # until sentinel.sh kills this script
  redis "$LOCALHOST" -p 26379 SHUTDOWN
  sleep "$IDLE_SECONDS"
done
