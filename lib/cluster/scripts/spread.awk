# Reads:  "SLOTS SHARD NODE ZONE ADDRESS" for each member, masters first.
# Prints: the address of a replica whose promotion spreads the masters more evenly, or nothing. Its
#         zone has at least two masters fewer; or its node has, and the zones stay as even.

{
  slots = $1
  shard = $2
  node = $3
  zone = $4
  address = $5
}

slots > 0 {
  master_node[shard] = node
  master_zone[shard] = zone
  masters_on[node]++
  masters_in[zone]++
  next
}

{
  zone_gain = master_zone[shard] == zone ? 0 : masters_in[master_zone[shard]] - masters_in[zone] - 1
  node_gain = masters_on[master_node[shard]] - masters_on[node] - 1
}

zone_gain > 0 || (zone_gain == 0 && node_gain > 0) {
  print address
  exit
}
