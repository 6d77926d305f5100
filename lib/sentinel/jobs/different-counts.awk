# Reads:  the lines of lasting-keys.awk, each after the word "source" or "release".
# Prints: a sentence for each database whose two ranges do not overlap.

{
  side = $1
  database = $2
  least[side, database] = $3
  most[side, database] = $4
  databases[database] = 1
}

END {
  for (database in databases) {
    source = most["source", database] + 0
    release = most["release", database] + 0
    if (least["source", database] + 0 > release || least["release", database] + 0 > source)
      printf "%s: %d in the source, %d in the release. ", database, source, release
  }
}
