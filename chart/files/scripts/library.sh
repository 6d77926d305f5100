# shellcheck disable=SC2034
# Sourced by: every script. topology.sh has an overview of them.
# Changes:    nothing outside the shell that sources it.
set -u
. /etc/redis/release.env
. /etc/redis/timing.sh
. /etc/redis/topology.sh

REDIS_CONF=/run/redis/redis.conf # exists once init.sh has started Redis
MOUNTED=/run/secrets/redis       # the Secret, which the kubelet updates while the pod runs
PASSWORDS=/run/redis/passwords   # the copy of the Secret that this pod started with
LOADED_TLS=/run/redis/tls        # the certificate and key that this container's server has
LOCALHOST=127.0.0.1

# The CLI logs in with REDISCLI_AUTH, which stays unset in a release without passwords.
load_password() {
  local file
  for file in "$MOUNTED/default" "$PASSWORDS/default"; do
    if [ -e "$file" ]; then
      IFS= read -r REDISCLI_AUTH < "$file"
      export REDISCLI_AUTH
    fi
  done
}

# Beside a server, the CLI presents that server's certificate: a renewed one may not fit its key.
use_loaded_certificate() {
  if [ -d "$LOADED_TLS" ] && has "$CLI_OPTIONS" --cert; then
    CLI_OPTIONS="${CLI_OPTIONS%% --cert *} --cert $LOADED_TLS/tls.crt --key $LOADED_TLS/tls.key"
  fi
}

# is_password FILE: a blank first line, as from `echo "$UNSET" | base64`, is never a password.
is_password() {
  [ -e "$1" ] && head -n 1 "$1" | grep -q '[^[:space:]]'
}

log() {
  printf '%s %s: %s\n' "$(date -u +%FT%TZ)" "${0##*/}" "$*" >&2
}

die() {
  log "$*"
  exit 1
}

# redis HOST [OPTION...] COMMAND...: the reply may be an error message, or empty after a timeout.
redis() {
  # BusyBox would add "Terminated" to the reply, or print it in the caller.
  { (timeout "$REPLY_SECONDS" "$CLI" $CLI_OPTIONS -h "$@" 2>&1) || return; } 2> /dev/null
}

# has WORDS WORD: needs no new process, which keeps probes and loops cheap.
has() {
  local word
  for word in $1; do
    [ "$word" = "$2" ] && return 0
  done
  return 1
}

# Values go through printf, because dash's echo expands backslashes.
escape() {
  printf '%s\n' "$1" | sed 's/["\\]/\\&/g'
}

load_password
use_loaded_certificate
