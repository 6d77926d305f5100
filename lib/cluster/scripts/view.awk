# Reads:  a member's replies to CONFIG GET cluster-announce-human-nodename and CLUSTER NODES.
# Takes:  member, which is "SHARD POD ADDRESS".
# Prints: a row for each cluster node that the member knows, with the columns of columns.awk.

NR == 2 {
  split($0, location, "/") # POD/NODE/ZONE
  node = location[2]
  zone = location[3]
}

{
  id = $1
  announced = $2
  flags = $3
  master = $4
  link = $8
}

link ~ /connected$/ {
  slots = 0
  ranges = ""
  for (column = 9; $column ~ /^[0-9]/; column++) {
    last = split($column, ends, "-")
    slots += ends[last] - ends[1] + 1
    ranges = ranges "," $column
  }
  print member, node, zone, id, announced, flags, master, slots, ranges
}
