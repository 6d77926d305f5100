#!/bin/sh
# Called by: Kubernetes, as the command of a proxy whose release has a CA bundle.
# Usage:     run-proxy.sh CONFIG_FILE
# Changes:   runs HAProxy, and reloads it when its TLS files change, which closes its connections.
# HAProxy reads them only at its start. It must know a new CA before the members get a certificate
# from it, and present such a certificate before they drop the old CA. If a reload fails, the old
# worker goes on.
set -u

POLL_SECONDS=5

tls_checksum() {
  sha256sum /run/tls/ca.crt /run/tls/tls.crt /run/tls/tls.key
}

# reload_on_change CHECKSUM: $$ is HAProxy's master process, which replaces this script.
reload_on_change() {
  local loaded="$1" current
  while sleep "$POLL_SECONDS"; do
    current=$(tls_checksum)
    [ "$current" != "$loaded" ] || continue
    echo 'the CA bundle or the certificate has changed: reloading' >&2
    kill -USR2 $$
    loaded=$current
  done
}

at_start=$(tls_checksum)
reload_on_change "$at_start" &
exec haproxy -W -f "$1"
