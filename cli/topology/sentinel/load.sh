#!/bin/sh
# Called by: `cdk8s-redis-ha restore`, in its helper pod, after library.sh and server.sh.
# Usage:     load.sh BYTES < FILE
# Changes:   nothing in the release. A private Redis with the members' image, modules and settings
#            loads the file, and keeps serving it. Prints keys=COUNT and used_memory=BYTES.

main() {
  umask 077
  cd /data || exit 1
  cat > dump.rdb || die 'the helper pod has no room for the file'
  [ "$(stat -c %s dump.rdb)" -eq "$1" ] || die 'only part of the file arrived'

  start_listening_server
  wait_for has_loaded || die "it is damaged, or this release can't read it: $(last_warnings)"
  echo "keys=$(private_key_count)"
  echo "used_memory=$(private_used_memory)"
}

main "$@"
