# Reads:  a member's replies to INFO server and CLUSTER NODES.
# Takes:  id, that of another node.
# Prints: the seconds since the member last heard from that node. Nothing if it has not since it
#         started: a server then gives the time at which it read nodes.conf.

BEGIN { FS = "[: ]" }

$1 == "server_time_usec" { now = $2 / 1000000 }
$1 == "uptime_in_seconds" { uptime = $2 }

$1 == id {
  split($0, columns, " ")
  pong = columns[6] / 1000
  silence = now - pong
  if (now > 0 && silence < uptime - 2) print int(silence)
}
