# Undoes a move of slots to this member that it saved, but did not live to announce.
#
# Reads:  the replies of the other nodes to CLUSTER NODES, and then this member's "nodes.conf".
#         Both have a line for each node: ID ADDRESS FLAGS MASTER PING PONG EPOCH LINK SLOTS...
# Prints: a nodes.conf that gives the slots back. It is only valid if the exit code is 0.

# What follows the LINK column, which is "connected" or "disconnected".
function slots_in(line) {
  sub(/.*connected/, "", line)
  return line
}

{
  id = $1
  flags = $3
  epoch = $7 + 0
}

# The replies: note what the other nodes know.
FILENAME != "nodes.conf" {
  if (epoch > announced_epoch[id]) announced_epoch[id] = epoch
  # Each reply has one line in which the node describes itself.
  if (flags ~ /myself/) reply_count++
  # A master that is held back also has the flag "nofailover", and its claim does not count.
  if (flags == "myself,master") claimed_slots[id] = slots_in($0)
  next
}

# This member's line in nodes.conf: go back to the epoch that the others know. The line is printed
# last, because the server gives a slot to the first line that has it.
flags ~ /myself/ {
  known_epoch = announced_epoch[id] + 0
  is_unannounced = epoch > known_epoch
  $7 = known_epoch
  own_line = $0
  next
}

# Another node's line: add the slots that it claims, if they differ from the saved ones. A slot may
# then be on the line twice, which the server accepts.
/connected/ {
  other_node_count++
  has_claim = flags ~ /^master/ && (id in claimed_slots)
  if (has_claim && claimed_slots[id] != slots_in($0)) {
    is_disputed = 1
    print $0 claimed_slots[id]
    next
  }
}

# All other lines stay as they are.
{ print }

END {
  print own_line
  if (reply_count < other_node_count) exit 1 # a silent node may know of the move
  if (!is_unannounced) exit 1 # the move is known, so it stands
  if (!is_disputed) exit 1 # there is nothing to give back
}
