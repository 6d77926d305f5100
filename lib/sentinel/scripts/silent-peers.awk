# Reads:  the reply to SENTINEL SENTINELS or MASTER: names and values, one on each line.
# Takes:  limit for a PING and hello_limit for a hello, in milliseconds.
# Prints: "ADDRESS WAIT" for each server that is silent for that long, or disconnected.
# Fails without a reply.

name == "ip" { address = $0 }
name == "flags" { is_closed = ($0 ~ /disconnected/) }
name == "last-ping-sent" { wait = $0 + 0 }
name == "last-ok-ping-reply" && is_closed && !wait { wait = $0 + 0 }
name == "last-hello-message" && $0 + 0 >= hello_limit { is_closed = 1 }
# Only a Sentinel has the first of these, and only a master the second.
name ~ /^(last-hello-message|quorum)$/ && (is_closed || wait >= limit) { print address, wait }
{ name = $0 }
END { exit address == "" }
