#!/bin/sh
# Called by: init.sh. Runs beside the server for as long as that runs.
# Changes:   has the server reload its certificate when that is renewed.
. /etc/redis/library.sh

reload_certificate() {
  [ "$(redis "$LOCALHOST" CONFIG SET tls-cert-file /run/tls/tls.crt)" = OK ]
}

loaded=''
while sleep "$REST_SECONDS"; do
  current=$(cat /run/tls/ca.crt /run/tls/tls.crt /run/tls/tls.key | sha256sum)
  if [ "$current" != "$loaded" ] && reload_certificate; then
    log 'the server has loaded the current certificate'
    loaded=$current
  fi
done
