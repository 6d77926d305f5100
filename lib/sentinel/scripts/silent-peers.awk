# Reads:  the reply to SENTINEL SENTINELS: names and values, one on each line.
# Takes:  limit for a PING and hello_limit for a hello, in milliseconds.
# Prints: "ADDRESS WAIT" for each Sentinel that is silent for that long, or disconnected.
# Fails without a reply.

name == "ip" { address = $0 }
name == "flags" { is_closed = ($0 ~ /disconnected/) }
name == "last-ping-sent" { wait = $0 + 0 }
name == "last-ok-ping-reply" && is_closed && !wait { wait = $0 + 0 }
name == "last-hello-message" && (is_closed || wait >= limit || $0 + 0 >= hello_limit) {
  print address, wait
}
{ name = $0 }
END { exit address == "" }
