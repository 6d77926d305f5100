# Reads:  the lines of mark-stale.awk, newest first.
# Takes:  master, the pod that the Sentinels name; tie_seconds; fields, to print key=value.
# Prints: which copy to take, or why to take none.

{
  pod = $1
  role = $2
  keys = $3 + 0
  disk = $5
  last_write = $6 + 0
}

!master { obstacle = "Too few Sentinels agree" }

role == "loading" || (role == "master" && pod == master) { obstacle = pod " is " role }

# Clearly older than the first candidate
candidates > 0 && last_write > 0 && last_write < newest_write - tie_seconds { next }

role == "down" && pod != master && disk != "empty" { down = down " " pod }

# A candidate may call itself master, if a failover was aborted halfway.
role ~ /replica|master/ && keys > 0 {
  if (candidates == 0) newest_write = last_write
  candidates++
  commands = commands "\n  kubectl exec " pod " -- sh /etc/redis/choose-copy.sh"
}

END {
  if (obstacle) {
    print (fields ? "wait=" obstacle : obstacle ": choose nothing now.")
    exit
  }
  print "The last master was " master "."
  if (down) print "WARNING: down, and may be newer:" down ". Fix that first if you can."
  if (fields) print "newest=" candidates
  else if (candidates == 0) print "No running copy. See the logs."
  else if (candidates == 1) print "Take the newest running copy:" commands
  else print "TIE: no copy is clearly newest. Compare KEYS, run ONE of:" commands
}
