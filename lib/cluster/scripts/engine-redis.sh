# Sourced by: the scripts that watch or order a move or a planned failover, as engine.sh.
# Changes:    nothing by itself. A move is an atomic slot migration, as of Redis 8.4.
. /etc/redis/blocked-clients.sh

# start_failover MASTER REPLICA: prints the reply. The failover's own pause takes the place of ours.
start_failover() {
  pause_and_close_blocked redis "$1"
  redis "$2" CLUSTER FAILOVER
  redis "$1" CLIENT UNPAUSE > /dev/null
}

# start_move SOURCE TARGET FIRST LAST: prints the reply. The target pulls.
start_move() {
  redis "$2" CLUSTER MIGRATION IMPORT "$3" "$4"
}

# is_still HOST: it answers, and takes part in no move.
is_still() {
  redis "$1" CLUSTER INFO | grep -q migration_active_tasks:0
}

# move_error HOST: prints why its newest move failed, or nothing.
move_error() {
  redis "$1" CLUSTER MIGRATION STATUS ALL | sed -n '/^last_error$/ { n; p; q; }'
}

# cancel_failed_move HOST: Redis would retry forever, with the target's shard held back.
cancel_failed_move() {
  [ -z "$(move_error "$1")" ] || order "$1" MIGRATION CANCEL ALL
}
