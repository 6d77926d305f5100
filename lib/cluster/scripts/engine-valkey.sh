# Sourced by: the scripts that watch or order a move or a planned failover, as engine.sh.
# Changes:    nothing by itself. A move is an atomic slot migration, as of Valkey 9.0.

# start_failover MASTER REPLICA: prints the reply. Valkey redirects blocked clients by itself.
start_failover() {
  redis "$2" CLUSTER FAILOVER
}

# start_move SOURCE TARGET FIRST LAST: prints the reply. The source pushes, as the user "replica".
# Unlike Redis, Valkey does not copy functions, and FCALL would fail on a new shard.
start_move() {
  local reply
  reply=$(redis "$1" -D '' FUNCTION DUMP | redis "$2" -X dump FUNCTION RESTORE dump REPLACE)
  if [ "$reply" = OK ]; then
    redis "$1" CLUSTER MIGRATESLOTS SLOTSRANGE "$3" "$4" NODE "$(redis "$2" CLUSTER MYID)"
  else
    echo "copying functions: $reply"
  fi
}

# is_still HOST: it answers, and takes part in no move. An error reply has no states.
is_still() {
  local moves states
  moves=$(redis "$1" CLUSTER GETSLOTMIGRATIONS) || return 1
  [ -n "$moves" ] || return 0
  states=$(echo "$moves" | sed -n '/^state$/ { n; p; }')
  [ -n "$states" ] && ! echo "$states" | grep -qvxE 'success|failed|cancelled'
}

# move_error HOST: prints why its newest move failed, or nothing.
move_error() {
  redis "$1" CLUSTER GETSLOTMIGRATIONS | sed -n '/^message$/ { n; p; q; }'
}

# Valkey does not retry a move.
cancel_failed_move() {
  true
}
