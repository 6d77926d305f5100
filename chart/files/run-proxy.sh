#!/bin/sh
# Called by: Kubernetes, as the command of a proxy whose release has a CA bundle.
# Usage:     run-proxy.sh CONFIG_FILE
# Changes:   runs HAProxy, and reloads it when the bundle changes, which closes its connections.
# HAProxy reads the CAs only at its start. It must know a new one before the members get a
# certificate from it. If a reload fails, the old worker goes on.
set -u

POLL_SECONDS=5

bundle_checksum() {
  sha256sum /run/tls/ca.crt
}

# reload_on_change CHECKSUM: $$ is HAProxy's master process, which replaces this script.
reload_on_change() {
  local loaded="$1" current
  while sleep "$POLL_SECONDS"; do
    current=$(bundle_checksum)
    [ "$current" != "$loaded" ] || continue
    echo 'the CA bundle has changed: reloading' >&2
    kill -USR2 $$
    loaded=$current
  done
}

at_start=$(bundle_checksum)
reload_on_change "$at_start" &
exec haproxy -W -f "$1"
