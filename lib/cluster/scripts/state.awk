# Reads:  a member's replies to INFO, CLUSTER INFO and CLUSTER NODES.
# Prints: the name:value lines of the first two, and these:
#   released:1   see topology.sh
#   serving:1    the member or its master owns slots
#   followed:1   the cluster knows a replica of it
#   suspects:1   it takes its master for dead
#   dead:ADDRESS for each node that it takes for dead
#   master_id, master_address   its master as the cluster knows it

NF == 1 { print }

{
  id = $1
  address = $2
  flags = $3
  master = $4
  first_range = $9

  sub(/:[0-9]+@.*/, "", address)
  addresses[id] = address
  followed[master] = 1
}

first_range ~ /^[0-9]/ { owners[id] = 1 }

flags ~ /,fail/ {
  dead[id] = 1
  print "dead:" address
}

flags ~ /myself/ {
  own_id = id
  own_master = master
  print "released:" (flags !~ /nofailover/)
}

END {
  print "serving:" ((own_id in owners) || (own_master in owners))
  print "followed:" (own_id in followed)
  print "suspects:" (own_master in dead)
  print "master_id:" own_master
  print "master_address:" addresses[own_master]
}
