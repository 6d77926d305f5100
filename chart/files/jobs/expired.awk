# Reads:  the names of the earlier backups, newest first.
# Takes:  retention, the number of good backups to keep.
# Prints: everything older than the last good backup that is kept.

BEGIN { kept = 1 } # the new one

{
  name = $0
  if (kept >= retention) print name
  else if (name !~ /\.suspect\.[a-z]+$/) kept++
}
