# Names the columns of a row from view.awk, which says what one member knows about one cluster node.
# This is the first half of a program. `pick` in manager.sh appends a query that uses the names,
# such as `slots > share { print pod }`.
#
# Takes:  all_slots, the number of slots in a cluster;
#         shard_count, the number of shards that are not being drained;
#         ids, the node IDs of the members that answered.

# Where a shard's slots begin, if all slots are divided evenly and in order.
function first_slot_of(shard_number) {
  return int(shard_number * all_slots / shard_count)
}

# How many slots a shard should own. One that is being drained should own none.
function share_of(shard_number) {
  if (shard_number >= shard_count) return 0
  return first_slot_of(shard_number + 1) - first_slot_of(shard_number)
}

{
  # The member that was asked
  shard = $1
  pod = $2
  address = $3
  node = $4 # the Kubernetes node that it runs on
  zone = $5
  first_slot = first_slot_of(shard)
  share = share_of(shard)

  # The cluster node that it describes, which may be itself
  id = $6
  announced = $7 # its address, as "IP:PORT@BUS_PORT"
  flags = $8
  master = $9 # the ID of its master, or "-" if it is a master
  slots = $10 # how many slots it owns
  ranges = $11 # which slots, with a comma before each range: ",0-99,200"
  answered = index(ids, id) > 0
}
