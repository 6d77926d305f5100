# shellcheck disable=SC2034
# Sourced by: upload.sh, download.sh and the command line, in the rclone image.
# Changes:    nothing.
#
# A backup's name identifies its owner, so any number of releases can share a store:
#
#   shop.redis.3f9a1c2e.2026-12-24T02-00-10Z.4001-keys.rdb
#   shop.redis.3f9a1c2e.2026-12-25T02-00-09Z.1-keys.suspect.rdb
#   NAMESPACE.RELEASE.CLUSTER.TIME.KEYS
#
# A backup is suspect if it has less than half the keys of the newest backup that is not suspect.
set -u

# The Job sets EXTENSION if its backups are archives. Files with another one are not its own.
readonly EXTENSION="${EXTENSION:-rdb}"
readonly DUMP="/backup/dump.$EXTENSION"
readonly CLUSTER_CA=/run/cluster/ca.crt
readonly ANY_CLUSTER='[0-9a-f]{8}'
readonly NETWORK_SECONDS=15

log() {
  printf '%s %s: %s\n' "$(date -u +%FT%TZ)" "${0##*/}" "$*" >&2
}

# A pod can read its cluster's CA certificate without API access, and a reinstall keeps it.
cluster_id() {
  [ -s "$CLUSTER_CA" ] && sha256sum "$CLUSTER_CA" | cut -c 1-8
}

# list_store [OPTION...]: prints all files, or nothing and fails. It retries, because a
# NetworkPolicy may admit a new pod late.
#
# The slash matters. Without it, rclone first asks whether the prefix is a file, which credentials
# that are limited to the prefix may not. If that fails for any reason, it takes the prefix for a
# file, and succeeds with an empty list (rclone 1.76.1, NewFs in backend/s3/s3.go).
list_store() {
  local files give_up_at=$(($(date +%s) + NETWORK_SECONDS))
  until files=$(rclone lsf --files-only "$@" "$STORE/"); do
    [ "$(date +%s)" -lt "$give_up_at" ] || return 1
    sleep 1
  done
  printf '%s\n' "$files"
}

# backups_in FILES CLUSTER: the backups of NAMESPACE and RELEASE from that cluster, newest first.
backups_in() {
  printf '%s\n' "$1" |
    grep -Ex "$NAMESPACE\.$RELEASE\.$2\.[-0-9TZ]+\.[0-9]+-keys(\.suspect)?\.$EXTENSION" |
    sort -r -t . -k 4
}

# newest_good BACKUPS
newest_good() {
  echo "$1" | grep -v "\.suspect\.$EXTENSION\$" | head -n 1
}

is_suspect() {
  [ "${1%.suspect."$EXTENSION"}" != "$1" ]
}

keys_in() {
  echo "$1" | cut -d . -f 5 | tr -cd 0-9
}
