# Reads:  the replies of all nodes to CLUSTER NODES, and then this member's file "nodes.conf".
# Prints: nodes.conf as it was before an unannounced move. Fails if there was none, or if a silent
#         node may know of it.
#
# Of two lines with one slot, the server takes the first. So the other masters' lines get the slots
# that they claim, and this member's line comes last.

{
  id = $1
  flags = $3
  epoch = $7 + 0
  is_node = /connected/
  slots = $0
  sub(/.*connected/, "", slots)
}

FILENAME != "nodes.conf" {
  if (epoch > announced_epoch[id]) announced_epoch[id] = epoch
  if (flags ~ /myself/) answers++
  if (flags == "myself,master") claimed_slots[id] = slots # a released master
  next
}

flags ~ /myself/ {
  own_line = $0
  own_id = id
  saved_epoch = epoch
  next
}

flags ~ /^master/ && (id in claimed_slots) && claimed_slots[id] != slots {
  $0 = $0 claimed_slots[id]
  is_disputed = 1
}

{
  print
  other_nodes += is_node
}

END {
  epoch = announced_epoch[own_id] + 0
  $0 = own_line
  $7 = epoch
  print
  exit !(answers >= other_nodes && is_disputed && epoch < saved_epoch)
}
