# Reads:  the lines of `describe` in status.sh, highest offset first.
# Prints: their first six columns, with the role "stale" for a replica that is behind another.
#
# Offsets are exact, but only comparable between replicas that lost the same master and have not
# restarted since. One that is behind is stale, however new its file is.

{
  pod = $1
  role = $2
  keys = $3
  last_write_text = $4
  disk = $5
  last_write = $6
  replid = $7
  offset = $8 + 0

  if (offset > highest[replid]) highest[replid] = offset
  if (role == "replica" && offset < highest[replid]) role = "stale"
  print pod, role, keys, last_write_text, disk, last_write
}
