# Reads:  rows from view.awk.
# Takes:  all_slots; shard_count, without draining shards; ids, of the members that answer.
# Prints: nothing. It names the columns for the query that `pick` in manager.sh appends.

{
  # The member whose view this is
  shard = $1
  pod = $2
  address = $3
  node = $4
  zone = $5

  # The cluster node that it describes
  id = $6
  announced = $7
  flags = $8
  master = $9 # "-" for a master
  slots = $10 # how many it owns
  ranges = $11 # and which: ",0-99,200"
  known = index(ids, id)

  # The shard's first slot in a new cluster, and its even share
  low = int(shard * all_slots / shard_count)
  share = shard < shard_count ? int((shard + 1) * all_slots / shard_count) - low : 0
}
