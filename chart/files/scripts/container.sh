# Sourced by: the scripts that start a server.
# Changes:    nothing by itself. These are the steps of starting a server.
. /etc/redis/library.sh

# By default, jemalloc does not split a large free block for a small allocation. The buffers of
# disconnected clients then pile up for seconds, past the memory limit. Builds read either name.
export MALLOC_CONF="${MALLOC_CONF:-lg_extent_max_active_fit:63}"
export JE_MALLOC_CONF="${JE_MALLOC_CONF:-$MALLOC_CONF}"

# prepare_container DIRECTORY: the server will keep its files there.
prepare_container() {
  umask 077
  trap exit TERM # PID 1 ignores signals that it has no handler for
  # Kubernetes leaves the reference to a variable unexpanded if it does not know the Service.
  case $MEMBERS in
    *SERVICE_HOST*) cannot_start "a Service is missing, or enableServiceLinks is off: $MEMBERS" ;;
  esac
  if [ "${1#/data}" != "$1" ]; then # only the pods of a StatefulSet have that volume
    wait_while is_extra_pod "this pod is not a member of the release. Revert the 'kubectl scale'" \
      "or 'rollout undo' that started it. To add members, change the release's settings after that."
    wait_while has_foreign_data 'this volume has data that no release wrote. To keep it, give the' \
      'release another name. To start on it, and perhaps overwrite it, create /data/lock.'
  fi
  drop_missing_locale
  copy_passwords
  link_certificate
  lock_directory "$1"
}

# Exits as a shell does if it can't run a program, so that `status` does not suspect the data.
cannot_start() {
  log "$*"
  exit 126
}

# wait_while TEST REASON...
wait_while() {
  local test="$1"
  shift
  "$test" || return 0
  log "waiting: $*"
  while "$test"; do
    sleep "$REST_SECONDS"
  done
}

# A StatefulSet can be given more pods than MEMBERS lists. Each would be a server of its own.
is_extra_pod() {
  [ "${POD_NAME##*-}" -ge "$(echo "$MEMBERS" | wc -w)" ]
}

# A StatefulSet finds its PVCs by name. Ours get their lock file before any data.
has_foreign_data() {
  printf '%s\n' /data/* | grep -qE '/(dump.rdb|appendonly(dir|.aof))$' && [ ! -e /data/lock ]
}

# A server exits at its start if LANG or LC_ALL names a locale that the image lacks. Alpine has no
# `locale`, and always sorts as C does.
drop_missing_locale() {
  [ -z "$(locale 2>&1 > /dev/null)" ] || export LC_ALL=C
}

# A mounted Secret changes under a running pod. The servers keep the pod's first passwords.
copy_passwords() {
  if [ -d "$MOUNTED" ] && [ ! -d "$PASSWORDS" ]; then
    is_password "$MOUNTED/default" || cannot_start 'the password in the Secret is empty'
    mkdir -p "$PASSWORDS.new"
    cp -f "$MOUNTED"/* "$PASSWORDS.new"
    mv "$PASSWORDS.new" "$PASSWORDS"
    load_password
  fi
}

# Until the server starts, LOADED_TLS follows the Secret, which may be renewed while a member waits.
link_certificate() {
  [ -d /run/tls ] || return 0
  mkdir -p "$LOADED_TLS"
  ln -sf /run/tls/tls.crt /run/tls/tls.key "$LOADED_TLS"
  use_loaded_certificate
}

# After a forced deletion the old pod may still use the volume. This waits for its lock.
# The kernel frees the lock however the container ends. On SMB, a second flock after a successful
# one would conflict with it.
lock_directory() {
  mkdir -p "$1"
  touch "$1/lock" || cannot_start "user $(id -u) can't write to the volume"
  cd "$1" || exit 1
  exec 9>> lock
  flock -n 9 && return
  log 'waiting: another pod uses the volume, or it has no locks'
  until flock -n 9; do
    sleep "$BUSY_SECONDS"
  done
}

# Those that Redis leaves behind in a crash.
delete_temporary_files() {
  rm -fv $(printf '%s\n' temp-* | grep -xE 'temp-([0-9.]+rdb|rewriteaof-.*aof)')
}

# print_template MASTER FILE...: fills in what differs between members.
print_template() {
  local master="$1"
  shift
  sed "s/@SELF@/${SELF:-}/; s/@MASTER@/$master/; s/@ZONE@/${NODE_ZONE:-}/" "$@"
}

# print_users SERVER: a `user` directive for each of its lines in users.acl. Every rule is quoted,
# so no key pattern can add a rule or a line.
print_users() {
  grep "^$1 " /etc/redis/users.acl | while read -r _ user rules; do
    printf 'user %s on' "$user"
    print_hashes "$PASSWORDS/$user"
    print_hashes "$PASSWORDS/$user.other"
    printf ' %s\n' "$(escape "$rules" | sed -E 's/[^ ]+/"&"/g')"
  done
}

# A Secret often ends in LF or CRLF. Clients send all of that, or strip it, or strip only the LF, as
# these scripts do. Each form is valid.
print_hashes() {
  local line
  is_password "$1" || return 0
  IFS= read -r line < "$1"
  printf ' #%s' "$(sha256 < "$1")" "$(printf %s "$line" | sha256)" \
    "$(printf %s "${line%"$(printf '\r')"}" | sha256)"
}

sha256() {
  sha256sum | cut -c 1-64
}
