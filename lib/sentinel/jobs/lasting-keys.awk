# Reads:  INFO keyspace, such as "db0:keys=5,expires=1,avg_ttl=0,subexpiry=2".
# Prints: "DATABASE MIN MAX" for the number of keys that cannot expire. It is a range because a hash
#         with expiring fields may have a TTL of its own too.

BEGIN { FS = "[:=,]" }

/^db/ {
  database = $1
  keys = $3
  expiring_keys = $5
  expiring_hashes = 0
  for (column = 6; column < NF; column += 2)
    if ($column ~ /subexpiry|volatile/) expiring_hashes = $(column + 1)
  print database, keys - expiring_keys - expiring_hashes, keys - expiring_keys
}
