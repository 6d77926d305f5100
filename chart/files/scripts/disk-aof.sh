# Sourced by: the scripts that judge or watch this pod's disk, as disk.sh.
# Changes:    nothing by itself. This tells whether the AOF is a copy to start a master from.
. /etc/redis/aof.sh

# Prints empty, incomplete (a full sync has not reached the disk, or there is only a dump.rdb), or
# complete. Complete does not mean current, or undamaged.
disk_state() {
  if [ -e "$AOF_REWRITING" ] || [ -e "$AOF_STALLED" ]; then
    echo incomplete
  elif [ -e "$(data_file)" ]; then
    echo complete
  elif [ -e /data/dump.rdb ]; then
    echo incomplete
  else
    echo empty
  fi
}

is_aof_stalled() {
  has "$1" aof_enabled:0 && return
  has "$1" aof_last_bgrewrite_status:err && has "$1" aof_rewrite_scheduled:1
}

# reconcile_disk INFO
reconcile_disk() {
  if ! is_aof_stalled "$1"; then
    [ ! -e "$AOF_STALLED" ] || rm -v "$AOF_STALLED"
  elif [ ! -e "$AOF_STALLED" ]; then
    log 'the AOF is not being written: marking it incomplete'
    touch "$AOF_STALLED"
  fi
}
