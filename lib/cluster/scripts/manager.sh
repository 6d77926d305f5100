#!/bin/sh
# Called by: Kubernetes, as the command of the manager. It keeps no state and may die at any time.
# Changes:   one thing in each round, until the cluster has the layout of the release. PROBLEM says
#            what is left, as "STATE: text". The pod is Ready while that file is empty.
# The pod sets MEMBERS to all members in order, SHARD_SIZE of them for each shard. The first
# SHARD_COUNT shards share the slots, and the others are drained.
. /etc/redis/startup.sh
. /etc/redis/engine.sh
. /etc/redis/move.sh
. /etc/redis/outage.sh

SLOTS=16384
PROBLEM=/run/redis/problem

# The file "views" has a row for each node that each member knows. "own" has those rows in which a
# member describes itself. columns.awk names their columns.
VIEW_COLUMNS=$(cat /etc/redis/columns.awk)

# pick EXPRESSIONS CONDITION [FILE]: a query in awk, by default on "own".
pick() {
  awk -v all_slots="$SLOTS" -v shard_count="$SHARD_COUNT" -v ids="$ids" \
    "$VIEW_COLUMNS $2 { print $1 }" "${3:-own}"
}

first() {
  pick "$@" | head -n 1
}

sum() {
  pick "$@" | awk '{ sum += $1 } END { print sum + 0 }'
}

# report STATE TEXT...: always fails, which ends the round.
report() {
  problem="$1:"
  shift
  problem="$problem $*"
  return 1
}

# report_any STATE TEXT: fails if there is a text.
report_any() {
  [ -z "$2" ] || report "$@"
}

# read_view HOST SHARD POD
read_view() {
  printf '%s\n' 'CONFIG GET cluster-announce-human-nodename' 'CLUSTER NODES' | redis "$1" |
    awk -v member="$2 $3 $1" -f /etc/redis/view.awk
}

# One member at a time, which bounds the memory. A move that ends in between shows in one of the
# two replies.
look() {
  local index=0 member shard pod view
  busy='' silent=''
  for member in $MEMBERS; do
    shard=$((index / SHARD_SIZE))
    pod=$RELEASE-shard$shard-$((index % SHARD_SIZE))
    is_still "$member" || busy="$busy $member"
    view=$(read_view "$member" "$shard" "$pod")
    [ -n "$view" ] && echo "$view" || silent="$silent $pod"
    index=$((index + 1))
  done > views
  grep myself views > own
  ids=$(pick id 1 | tr '\n' ' ')

  # The member whose view counts: the first that owns slots, or else follows a master, or else any.
  seed=$(pick '(slots ? 2000 : master != "-" ? 1000 : 0) - NR, address' 1 | pick_highest)
  [ -n "$seed" ] || report waiting 'no member answers'
}

# count_keys HOST: prints a number, or "unknown". A replica that was never in sync refuses DBSIZE.
count_keys() {
  local info
  if info=$(redis_info "$1") && ! is_loading "$info"; then
    key_count "$info"
  else
    echo unknown
  fi
}

# Meeting also repairs addresses, after the Services were recreated. A stranger with slots or keys
# is never met: when two clusters merge, the loser of each slot deletes its keys. An empty one first
# forgets the cluster that it may have belonged to. A replica of a known node is no stranger: it was
# removed and forgotten, and has been added again with its old volume.
introduce() {
  local known seed_pod pod address id master slots joining=''
  seed_pod=$(pick pod "address == \"$seed\"")
  known=$(pick 'id "@" announced' "address == \"$seed\"" views)
  while read -r _ pod address _ _ id _ _ master slots _; do
    case $known in
      *"$id@$address:"*) continue ;;
      *"$id"* | *"$master@"*) ;;
      *)
        [ "$slots$(count_keys "$address")" = 00 ] ||
          report foreign "$pod has the data of another cluster than $seed_pod" || return
        order "$address" RESET SOFT
        ;;
    esac
    order "$seed" MEET "$address" 6379 16379
    joining="$joining $pod"
  done < own
  report_any joining "${joining:+meeting$joining}"
}

find_conflict() {
  pick '"shard " shard " has two masters with slots"' 'slots && owners[shard]++'
  pick 'ranges, pod' slots | awk -F '[, ]' '{ for (i = 2; i < NF; i++) print $i, $NF }' |
    sort -n | awk -f /etc/redis/overlap.awk
}

# find_orphan SHARD: of the replicas whose master is no member, the one with the most keys. Only one
# that says it is empty is no copy.
find_orphan() {
  local member keys
  for member in $(pick address "shard == $1 && master != \"-\" && !index(ids, master)"); do
    keys=$(count_keys "$member")
    [ "$keys" = 0 ] || echo "$keys $member"
  done | pick_highest
}

# pair SHARD: makes its members follow the one that owns its slots.
pair() {
  local leader orphan gone member
  leader=$(first id "shard == $1 && slots")
  if [ -z "$leader" ]; then
    case $silent in
      *-shard$1-*)
        elect_after_outage "$1"
        return
        ;;
    esac
    orphan=$(find_orphan "$1")
    if [ -n "$orphan" ]; then
      # It has the last copy. It takes over once it has seen that its master is gone.
      gone=$(first id \
        "address == \"$orphan\" && !answered && slots && flags ~ /,(fail|noaddr)/" views)
      [ -z "$gone" ] || order "$orphan" FAILOVER TAKEOVER
      return
    fi
    leader=$(first id "shard == $1 && master == \"-\"")
  fi
  for member in $(pick address "shard == $1 && !index(id master, \"$leader\")"); do
    order "$member" REPLICATE "$leader"
  done
}

# Fails while a shard has no master, or two.
pair_all() {
  local shard
  for shard in $(pick shard 1 | uniq); do
    pair "$shard"
  done
  report_any waiting "${silent:+no answer from$silent}" || return
  report_any joining "$(first 'pod " is looking for its master"' \
    'master == "-" ? masters[shard]++ : !index(ids, master)')"
}

# Ghosts are nodes that are no members: the former selves of lost volumes, and removed shards.
forget_ghosts() {
  local lost ghost
  if [ -n "$(first id "address == \"$seed\" && !answered && slots" views)" ]; then
    lost=$(first shard 'share && !slots && master == "-"')
    report_any lost-shard "${lost:+shard $lost has lost its volumes}" &&
      report removed-shard "a shard above $((MEMBER_COUNT / SHARD_SIZE - 1)) still owns slots"
    return
  fi
  for ghost in $(pick 'address "/" id' '!answered && !slots && flags !~ /handshake/' views); do
    order "${ghost%/*}" FORGET "${ghost#*/}"
  done
}

# All members know each other, with the same roles and slots.
require_agreement() {
  pick 'id, master, ranges' 1 views | sort | uniq -c | awk "\$1 != $MEMBER_COUNT { exit 1 }" ||
    report waiting 'the members do not agree on roles and slots yet'
}

# Only ever acts on a new cluster: a server refuses a slot that any node owns, dead or alive.
create() {
  [ "$(sum slots 1)" -lt "$SLOTS" ] || return 0
  pick 'address, first_slot, first_slot + share - 1' 'share && !slots && master == "-"' |
    while read -r member low high; do
      order "$member" ADDSLOTSRANGE "$low" "$high"
    done
  report unowned 'some slots have no owner'
}

require_calm() {
  report_any waiting "$(first 'pod " is held back"' 'flags ~ /nofailover/')" &&
    report_any waiting "$(first 'pod " takes a member for dead"' 'flags ~ /,fail/' views)"
}

# See QUIET_SECONDS.
is_quiet() {
  local current
  current=$(field "$(read_state "$seed")" cluster_current_epoch)
  [ "$current" = "$epoch" ] || epoch_since=$(now)
  epoch=$current
  [ $(($(now) - epoch_since)) -ge "$QUIET_SECONDS" ]
}

# A zone or node that has most masters takes the whole cluster down with it. One failover at a time.
spread_masters() {
  local replica master
  is_quiet || return 0
  replica=$(pick 'slots, shard, node, zone, address' share | sort -rn |
    awk -f /etc/redis/spread.awk)
  [ -n "$replica" ] || return 0
  master=$(field "$(redis_info "$replica")" master_host)
  log "$replica, CLUSTER FAILOVER: $(start_failover "$master" "$replica")"
  epoch=none
  report spreading 'moving a master to a less crowded zone or node'
}

run_round() {
  look && introduce && watch_moves && report_any conflict "$(find_conflict | head -n 1)" &&
    pair_all && forget_ghosts && require_agreement && create && require_calm && balance &&
    spread_masters
}

# A state that needs a person, but that a healthy cluster passes through, must last a while.
publish() {
  if [ "$problem" != "$previous" ]; then
    log "${problem:-the cluster has the layout of the release}"
    previous=$problem
    problem_since=$(now)
  fi
  if [ $(($(now) - problem_since)) -lt "$CONFIRM_SECONDS" ]; then
    problem=$(echo "$problem" | sed -E 's/^(conflict|foreign|unowned|no-room|\w+-shard)/waiting/')
  fi
  printf %s "$problem" > problem.new
  mv problem.new "$PROBLEM"
}

main() {
  ids='' epoch=none previous=none
  prepare_container /run/redis
  echo 'starting: the first round has not ended' > "$PROBLEM"
  while true; do
    problem='' pause=$ROUND_SECONDS
    run_round && pause=$REST_SECONDS
    publish
    sleep "$pause" &
    wait $! # a signal does not interrupt `sleep`
  done
}

main
