#!/bin/sh
# Called by: Kubernetes, as init-from-backup.sh in a release with one server and a restore.
# Changes:   if the volume has no data, and only then, copies the backup from the restore Job to it.
#            Then runs init.sh, so Redis takes no write before it has the backup.
. /etc/redis/container.sh
. /etc/redis/group.sh
. /etc/redis/fetch-backup.sh

# In either format: init.sh tells whether Redis can load it.
has_data() {
  [ -e /data/appendonlydir ] || [ -e /data/dump.rdb ]
}

main() {
  ! has_data || run_init
  prepare_container /data
  # Again, because a previous pod may have written until it released the lock.
  has_data || restore_volume
  run_init
}

main
