#!/bin/sh
# Called by: init.sh. Runs beside the server for as long as that runs.
# Changes:   has the server reload its certificate and CA when they are renewed. Writes LOADED_TLS,
#            and RELOAD_ERROR for as long as that fails.
. /etc/redis/certificate.sh

RELOAD_ERROR=/run/redis/tls-error # for `status`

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
  copy_certificate
  reload_with /run/tls || reload_with "$LOADED_TLS"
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
copy_certificate
keep_certificate
at_start=$(certificate_checksum)
loaded=''
while sleep "$REST_SECONDS"; do
  current=$(certificate_checksum)
  if [ "$current" = "$loaded" ]; then
    [ ! -e "$RELOAD_ERROR" ] || rm "$RELOAD_ERROR"
  elif reload; then
    log 'the server has loaded the current certificate'
    rm -f "$RELOAD_ERROR"
    keep_certificate
    loaded=$current
  elif [ "$current" != "${loaded:-$at_start}" ]; then
    report_failure
  fi
done
