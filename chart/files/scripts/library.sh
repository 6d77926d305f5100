# shellcheck disable=SC2034
# Sourced by: every script.
# Changes:    nothing outside the shell that sources it.
#
# These helpers work in any topology. topology.sh has the overview of all scripts, and defines
# current_master, which prints the address of this group's master, or nothing.
set -u
. /etc/redis/release.env
. /etc/redis/timing.sh
. /etc/redis/topology.sh

REDIS_CONF=/run/redis/redis.conf # exists once init.sh has started Redis
STOPPING=/run/redis/stopping     # the preStop hook has begun: do not release this member
LAST_WRITE=/data/last-write      # see recover_from_last_run in startup.sh
SECRET=/run/secrets/redis
PASSWORDS=/run/redis/passwords # the copy of SECRET that this pod started with
LOCALHOST=127.0.0.1

# The pod sets POD_NAME, and MEMBERS: the addresses of the per-pod Services, in pod order.
# A recreated Service has a new address: delete all pods together to make them learn it.
# In a pod that is no member (the optional backup Jobs), SELF is empty.
ORDINAL="${POD_NAME##*-}"
MEMBER_COUNT=0
SELF=''
OTHERS=''
for member in $MEMBERS; do
  if [ "$MEMBER_COUNT" = "$ORDINAL" ]; then
    SELF=$member
  else
    OTHERS="$OTHERS $member"
  fi
  MEMBER_COUNT=$((MEMBER_COUNT + 1))
done

# The CLI logs in with REDISCLI_AUTH, which stays unset in a release without passwords.
load_password() {
  local file
  for file in "$SECRET/default" "$PASSWORDS/default"; do
    if [ -e "$file" ]; then
      IFS= read -r REDISCLI_AUTH < "$file"
      export REDISCLI_AUTH
    fi
  done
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

now() {
  date +%s
}

# repeat COMMAND...: until it succeeds. Fails after GIVE_UP_AT, which is a value of `now`. Unlike
# `retry`, it reads the clock only after a failure.
repeat() {
  until "$@"; do
    [ "$(now)" -lt "$GIVE_UP_AT" ] || return 1
    sleep "$RETRY_SECONDS"
  done
}

# retry SECONDS COMMAND...: repeats the command for at most this long.
retry() {
  local GIVE_UP_AT=$(($(now) + $1))
  shift
  repeat "$@"
}

# --- Talking to servers. A reply may be an error message, or empty after a timeout.

# redis HOST [OPTION...] COMMAND...: with -p PORT, it asks another server of that host.
redis() {
  timeout "$REPLY_SECONDS" "$CLI" $CLI_OPTIONS -h "$@" 2>&1
}

# redis_ok HOST COMMAND...: succeeds if the reply is OK.
redis_ok() {
  [ "$(redis "$@")" = OK ]
}

# redis_info HOST: prints name:value lines. After an error or a timeout it prints that, and fails.
redis_info() {
  local info
  info=$(redis "$1" INFO persistence replication keyspace | tr -d '\r')
  printf '%s\n' "$info"
  is_master "$info" || has "$info" role:slave
}

local_info() {
  redis_info "$LOCALHOST"
}

# configure DIRECTIVE VALUE...: changes this pod's Redis until it restarts.
configure() {
  redis_ok "$LOCALHOST" CONFIG SET "$@"
}

# --- Reading replies. INFO is name:value lines, as from redis_info.

# field INFO NAME: prints the value, or one value per server if INFO describes several.
field() {
  printf '%s\n' "$1" | sed -n "s/^$2://p"
}

# has WORDS WORD: needs no new process, which keeps the probe and reconcile.sh cheap.
has() {
  local word
  for word in $1; do
    [ "$word" = "$2" ] && return 0
  done
  return 1
}

is_master() {
  has "$1" role:master
}

is_linked() {
  has "$1" master_link_status:up
}

# has_offset INFO OFFSET: this replica has applied its master's writes up to OFFSET.
has_offset() {
  is_linked "$1" && [ "$(field "$1" slave_repl_offset)" -ge "$2" ]
}

# key_count INFO: in all databases.
key_count() {
  printf '%s\n' "$1" | awk -F '[=,]' '/^db[0-9]+:/ { keys += $2 } END { print keys + 0 }'
}

# --- Writing configuration. Values go through printf, because dash's echo expands backslashes.

# print_setting DIRECTIVE VALUE
print_setting() {
  printf '%s "%s"\n' "$1" "$(escape "$2")"
}

escape() {
  printf '%s\n' "$1" | sed 's/["\\]/\\&/g'
}

load_password
