# Reads:  INFO memory.
# Takes:  bytes, to be added; percent, the part of maxmemory that may be used.
# Prints: nothing. Fails unless the bytes fit. A cache makes room by itself.

BEGIN { FS = ":" }

{
  name = $1
  info[name] = $2
}

END {
  is_cache = info["maxmemory_policy"] ~ /^allkeys/
  fits = info["used_memory"] + bytes <= info["maxmemory"] * percent / 100
  exit !(is_cache || fits)
}
