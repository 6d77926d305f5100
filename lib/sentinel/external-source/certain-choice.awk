# Reads:  the lines of `describe` in promote.sh, highest offset first.
# Prints: the first pod, if it has keys and provably contains all other copies. Otherwise nothing.

{
  pod = $1
  state = $3
  keys = $4
  replid = $5
}

NR == 1 {
  best_pod = pod
  best_keys = keys
  best_replid = replid
}

state != "synced" || replid != best_replid { has_doubt = 1 }

END { if (!has_doubt && best_keys > 0) print best_pod }
