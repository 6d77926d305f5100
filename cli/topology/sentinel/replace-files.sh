#!/bin/sh
# Called by: `cdk8s-redis-ha restore`, in its helper pod, when the only server can't start.
# Changes:   copies the file that load.sh has tested to the server's volume, and prints
#            state=copied. Once no server uses the volume, it moves the old files aside for it.

LOCK_SECONDS=180

# copy_backup DIRECTORY: an append-only file may have a snapshot as its base.
copy_backup() {
  local aof="$1/appendonlydir/appendonly.aof"
  if [ "$PERSISTENCE" != aof ]; then
    cp /data/dump.rdb "$1"
    return
  fi
  mkdir "$1/appendonlydir" &&
    cp /data/dump.rdb "$aof.1.base.rdb" &&
    touch "$aof.1.incr.aof" &&
    printf 'file appendonly.aof.1.%s seq 1 type %s\n' base.rdb b incr.aof i > "$aof.manifest"
}

main() {
  local file kept
  umask 077
  cd /run/volume || exit 1
  [ "$DURABLE" = yes ] || die 'persistence is off: delete the PVC and the pod, and restore again'
  [ ! -e "${HAD_MEMBERS#/data/}" ] ||
    die 'this volume is from a release of several members: set members back'

  new=$(mktemp -d restoring.XXXXXX) || die "can't write to the volume; enlarge or repair it"
  trap 'rm -r "$new"' EXIT
  copy_backup "$new" || die 'the volume has no room for the backup; enlarge it'
  sync -f "$new"
  echo state=copied

  exec 9>> lock
  timeout "$LOCK_SECONDS" flock 9 || die 'nothing was changed: a pod still uses the volume'
  kept=before-restore-$(date -u +%FT%H-%M-%SZ)
  mkdir "$kept" || exit 1
  for file in appendonlydir dump.rdb; do
    [ ! -e "$file" ] || mv "$file" "$kept" || exit 1
  done
  mv "$new"/* . && sync -f .
}

main
