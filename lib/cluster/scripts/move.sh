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
# Valkey deletes the keys of a move in one blocking step, which takes about 0.2 s for this many.
MOVE_KEYS=100000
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

# read_room TARGET: prints bytes.
read_room() {
  redis "$1" INFO memory | tr -d '\r' | awk -v percent="$FULL_PERCENT" -f /etc/redis/room.awk
}

# size_move SOURCE FIRST LAST ROOM: prints how many of these slots to move, from the last one down,
# and the number of their keys. Prints nothing if the source does not answer.
size_move() {
  local reply="at $3"
  while [ "${reply%% *}" = at ]; do
    reply=$(redis "$1" -X script EVAL script 0 "$2" "$MOVE_KEYS" "$MOVE_BYTES" "$4" ${reply#at } \
      < /etc/redis/size-move.lua)
  done
  [ "${reply%% *}" != move ] || echo "${reply#move }"
}

# hold_back_shards SHARD...: fails unless every member has confirmed it.
hold_back_shards() {
  local shard member
  for shard in "$@"; do
    for member in $(pick address "shard == $shard"); do
      hold_back "$member" appendfsync always || report waiting "shard $shard does not answer" ||
        return
    done
  done
}

# may_attempt MOVE TARGET SOURCE: fails while a move that keeps failing has to wait.
may_attempt() {
  [ "$1" = "$move" ] || move=$1 attempts=0
  if [ "$attempts" -ge "$ATTEMPTS" ] && [ $(($(now) - attempted_at)) -lt "$BACKOFF_SECONDS" ]; then
    report move-failing "$1 keeps failing:" $refusal $(move_error "$2") $(move_error "$3")
  fi
}

# report_no_room SLOT SHARD: measuring costs the source time, so the next round can wait.
report_no_room() {
  # shellcheck disable=SC2034 # for manager.sh
  pause=$REST_SECONDS
  report no-room "slot $1 does not fit in the memory of shard $2"
}

# Orders one move, from the shard with the most slots to spare to the one that lacks the most.
balance() {
  local lack to target spare from source ranges first last room count keys held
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
  may_attempt "moving slot $last from shard $from to shard $to" "$target" "$source" || return
  room=$(read_room "$target") || report waiting "shard $to does not answer" || return
  read -r count keys << END
$(size_move "$source" "$first" "$last" "$room")
END
  [ -n "$count" ] || report waiting "shard $from does not answer" || return
  [ "$count" != 0 ] || report_no_room "$last" "$to" || return
  # One slot with more keys can block the source for so long that its replica would be elected.
  held=$to
  [ "$keys" -le "$MOVE_KEYS" ] || held="$to $from"
  attempts=$((attempts + 1)) attempted_at=$(now)
  hold_back_shards $held || return
  refusal=$(start_move "$source" "$target" $((last - count + 1)) "$last" | grep -vxE 'OK|\w{40}')
  log "moving $count slots from shard $from to shard $to" $refusal
  hold_back_shards $held && report_moving # again, in case this script had stalled in between
}
