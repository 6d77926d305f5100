# Sourced by: init.sh, as disk.sh.
# Changes:    nothing by itself. With appendonly on, Redis ignores dump.rdb at startup.
. /etc/redis/aof-file.sh

has_other_format() {
  [ -e /data/dump.rdb ] && [ ! -e "$(data_file)" ]
}

prepare_disk() {
  delete_temporary_files
  prepare_aof "$(data_file)"
}
