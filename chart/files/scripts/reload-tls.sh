#!/bin/sh
# Called by: init.sh. Runs beside the server for as long as that runs.
# Changes:   has the server reload its certificate and CA when they are renewed. Writes LOADED, and
#            RELOAD_ERROR for as long as that fails.
. /etc/redis/library.sh

LOADED=/run/redis/tls             # a copy of the files that the server has
RELOAD_ERROR=/run/redis/tls-error # for `status`

checksum() {
  cat /run/tls/ca.crt /run/tls/tls.crt /run/tls/tls.key | sha256sum
}

keep_copy() {
  mkdir -p "$LOADED"
  cp -f /run/tls/tls.crt /run/tls/tls.key "$LOADED"
}

# reload_with FOLDER: sets reply. The server is in this pod, and needs no verification, which would
# fail if the CA is new.
reload_with() {
  reply=$(redis "$LOCALHOST" --insecure --cert "$1/tls.crt" --key "$1/tls.key" \
    CONFIG SET tls-cert-file /run/tls/tls.crt)
  [ "$reply" = OK ]
}

# A server that asks for a client certificate trusts only the old CA so far. But the old certificate
# may have expired.
reload() {
  reload_with /run/tls || reload_with "$LOADED"
}

report_failure() {
  local error
  error=$(printf '%s\n' "${reply:-no answer}" | head -n 1)
  [ "$error" != "$(cat "$RELOAD_ERROR" 2> /dev/null)" ] || return 0
  log "the server has not loaded the renewed certificate: $error"
  printf '%s\n' "$error" > "$RELOAD_ERROR"
}

# The first reload is for a renewal while the server was starting.
rm -f "$RELOAD_ERROR"
keep_copy
at_start=$(checksum)
loaded=''
while sleep "$REST_SECONDS"; do
  current=$(checksum)
  if [ "$current" = "$loaded" ]; then
    [ ! -e "$RELOAD_ERROR" ] || rm "$RELOAD_ERROR"
  elif reload; then
    log 'the server has loaded the current certificate'
    rm -f "$RELOAD_ERROR"
    keep_copy
    loaded=$current
  elif [ "$current" != "${loaded:-$at_start}" ]; then
    report_failure
  fi
done
