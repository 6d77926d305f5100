# Sourced by: manager.sh.
# Changes:    nothing by itself. These are the steps that move slots between shards.
#
# The servers copy a range of slots in the background, and then change its owner in one step. An
# interrupted move leaves the source as it was, and a later round orders it again.
#
# The source deletes its keys without waiting for the target's replicas or disk. So the target's
# shard is held back and syncs every write to disk, until reconcile.sh finds it in sync after the
# move. Meanwhile it has no automatic failover, which is why each move is small.

MOVE_BYTES=$((128 * 1024 * 1024))
FULL_PERCENT=90
ATTEMPTS=3

move='' attempts=0

# Only masters count. A Valkey replica lists its master's move, and still does when that is gone.
watch_moves() {
  local member
  for member in $busy; do
    if [ -n "$(pick id "address == \"$member\" && master == \"-\"")" ]; then
      cancel_failed_move "$member"
      report_moving
      return
    fi
  done
}

# A master that does not answer in time counts as busy too.
report_moving() {
  local left
  left=$(sum 'slots - share' 'slots > share')
  if [ "$left" -gt 0 ]; then
    report moving "$left slots left to move"
  else
    report waiting 'a master answers late, or is finishing a move'
  fi
}

read_memory() {
  redis "$1" INFO memory keyspace | tr -d '\r'
}

# size_move SOURCE FIRST LAST: prints how many of these slots to move, from the last one down, and
# an estimate of their bytes, which takes all keys to be of one size.
size_move() {
  local info size
  info=$(read_memory "$1")
  has "$info" Memory || return
  size=$(($(field "$info" used_memory) / ($(key_count "$info") + 1)))
  redis "$1" CLUSTER SLOT-STATS SLOTSRANGE "$2" "$3" |
    awk '/^key-count$/ { getline; print slot, $0 } { slot = $0 }' | sort -rn |
    awk -v key_bytes="$size" -v most_bytes="$MOVE_BYTES" -f /etc/redis/size-move.awk
}

# has_room TARGET BYTES
has_room() {
  read_memory "$1" | awk -v bytes="$2" -v percent="$FULL_PERCENT" -f /etc/redis/has-room.awk
}

# hold_back_shard SHARD: fails unless every member has confirmed it.
hold_back_shard() {
  local member
  for member in $(pick address "shard == $1"); do
    hold_back "$member" appendfsync always || report waiting "shard $1 does not answer" || return
  done
}

# count_attempt MOVE TARGET SOURCE: fails while a move that keeps failing has to wait.
count_attempt() {
  [ "$1" = "$move" ] || attempts=0
  if [ "$attempts" -ge "$ATTEMPTS" ] && [ $(($(now) - attempted_at)) -lt "$BACKOFF_SECONDS" ]; then
    report move-failing "$1 keeps failing:" $refusal $(move_error "$2") $(move_error "$3")
    return
  fi
  move=$1 attempts=$((attempts + 1)) attempted_at=$(now)
}

# Orders one move, from the shard with the most slots to spare to the one that lacks the most.
balance() {
  local lack to target spare from source ranges first last count bytes
  pick 'slots - share, shard, address, ranges' 'master == "-"' | sort -n > ranking
  read -r lack to target _ < ranking
  read -r spare from source ranges << END
$(tail -n 1 ranking)
END
  [ "$spare" -gt 0 ] || return 0
  ranges=${ranges##*,}
  last=${ranges#*-}
  first=$((last + 1 - (spare < -lack ? spare : -lack)))
  first=$((first > ${ranges%-*} ? first : ${ranges%-*}))
  read -r count bytes << END
$(size_move "$source" "$first" "$last")
END
  [ "${count:-0}" != 0 ] || report waiting "shard $from does not answer" || return
  has_room "$target" "$bytes" || report no-room "shard $to has no memory for more slots" || return
  count_attempt "moving slot $last from shard $from to shard $to" "$target" "$source" &&
    hold_back_shard "$to" || return
  refusal=$(start_move "$source" "$target" $((last - count + 1)) "$last" | grep -vxE 'OK|\w{40}')
  log "moving $count slots from shard $from to shard $to" $refusal
  hold_back_shard "$to" && report_moving # again, in case this script had stalled in between
}
