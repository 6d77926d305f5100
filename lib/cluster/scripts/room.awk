# Reads:  INFO memory.
# Takes:  percent, the part of maxmemory that may be used.
# Prints: how many more bytes fit. A cache makes room by itself, up to all that it may use.
#         Fails if the server has not answered.

BEGIN { FS = ":" }

{
  name = $1
  info[name] = $2
}

END {
  if (!("used_memory" in info)) exit 1
  is_cache = info["maxmemory_policy"] ~ /^allkeys/
  room = is_cache ? info["maxmemory"] : info["maxmemory"] * percent / 100 - info["used_memory"]
  printf "%.0f\n", (room > 0 ? room : 0)
}
