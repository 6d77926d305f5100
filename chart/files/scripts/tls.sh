#!/bin/sh
# Called by: sentinel.sh. Runs beside Sentinel for as long as that runs.
# Usage:     tls.sh SENTINEL_PID
# Changes:   when the certificate is renewed, stops Sentinel, which reads a certificate only at its
#            start. sentinel.sh starts it again at once. Writes LOADED_TLS.
# If the CA is new too, a restarted Sentinel can't connect to a member that still has the old
# certificate, and would replace a healthy master. So it keeps its connections until none is left.
. /etc/redis/certificate.sh

# try_certificate HOST: prints the CLI's error if it does not trust that Redis, or can't use the
# files, which would keep Sentinel from starting. A member that is down is no obstacle.
try_certificate() {
  # shellcheck disable=SC2034 # for `redis`: with a CPU limit, handshakes are slow
  local REPLY_SECONDS="$IDLE_SECONDS"
  redis "$1" --cert /run/tls/tls.crt --key /run/tls/tls.key PING |
    sed -nE "/verify failed|Invalid/ s/^/$1: /p"
}

copy_certificate
keep_certificate
at_start=$(certificate_checksum)
logged=''
while sleep "$IDLE_SECONDS"; do
  [ "$(certificate_checksum)" != "$at_start" ] || continue
  obstacle=$(in_parallel "$MEMBERS" try_certificate | sort | head -n 1)
  if [ -z "$obstacle" ]; then
    log 'restarting Sentinel with the renewed certificate'
    kill "$1"
  elif [ "$obstacle" != "$logged" ]; then
    log "Sentinel keeps its certificate for now. $obstacle"
    logged=$obstacle
  fi
done
