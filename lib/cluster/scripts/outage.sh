# Sourced by: manager.sh, whose queries it uses.
# Changes:    nothing by itself. This gives a shard a master after a long outage of most masters.
#
# The servers elect no replica whose link has been down for long, even if its master was gone for
# all that time. Such a replica is stale only if some member has heard from that master later.

# is_given_up ID REPLICA: most masters answer, and every member takes that node for dead.
is_given_up() {
  [ $((2 * $(sum 1 slots))) -gt "$(sum 1 "address == \"$2\" && slots" views)" ] &&
    [ -z "$(first pod "id == \"$1\" && flags !~ /,fail/" views)" ]
}

# was_linked_to_the_end REPLICA ID: also fails while the servers may still elect it themselves.
was_linked_to_the_end() {
  local info member shortest own unlinked
  shortest=$(for member in $(pick address 1); do silence "$member" "$2"; done | sort -n | head -n 1)
  own=$(silence "$1" "$2")
  info=$(redis_info "$1") && [ -n "$own" ] && [ "${shortest:-0}" -ge "$OUTAGE_SECONDS" ] || return
  unlinked=$(field "$info" master_link_down_since_seconds) # -1 if it never had a link
  [ "${unlinked:=0}" -ge 0 ] &&
    [ $((own > unlinked ? own - shortest : unlinked - shortest)) -le "$LAST_HEARD_SECONDS" ]
}

# elect_after_outage SHARD: FORCE still needs the votes of most masters.
elect_after_outage() {
  local member replica master
  replica=$(for member in $(pick address "shard == $1 && flags ~ /slave$/"); do
    echo "$(field "$(redis_info "$member")" slave_repl_offset) $member"
  done | pick_highest)
  [ -n "$replica" ] || return 0
  master=$(pick master "address == \"$replica\"")
  if is_given_up "$master" "$replica" && was_linked_to_the_end "$replica" "$master"; then
    order "$replica" FAILOVER FORCE
    retry "$ELECTION_SECONDS" is_promoted "$replica"
  fi
}

is_promoted() {
  is_master "$(redis_info "$1")"
}
