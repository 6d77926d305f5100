# Functions for scripts that start a redis of their own, with its files in the current folder.

# start_server LINE...: with the settings and the password of the members, and these lines of redis.conf
start_server() {
  {
    sed 's/@SELF@/127.0.0.1/' /etc/redis/redis.conf
    if grep -q '^tls-port' /etc/redis/redis.conf; then echo 'tls-port 0'; fi
    printf '%s\n' 'port 0' 'unixsocket /run/redis/socket' 'dbfilename dump.rdb' 'appendonly no' 'rdb-del-sync-files no' 'maxmemory 0' "$@"   # without a limit, it evicts no key
    if [ -n "$REDISCLI_AUTH" ]; then setting masterauth "$REDISCLI_AUTH"; setting requirepass "$REDISCLI_AUTH"; fi
  } > /run/redis/redis.conf
  "$SERVER" /run/redis/redis.conf > log 2>&1 &
  server=$!
}

# start_replica ADDRESS: a replica that Sentinel does not see. It copies straight into memory, because a member may share the disk.
start_replica() { start_server "replicaof $1 6379" 'replica-announced no' 'replica-priority 0' 'repl-diskless-load swapdb'; }

stop_server() { ask_here SHUTDOWN NOSAVE > /dev/null; wait $server; }

# wait_until COMMAND...: until it succeeds. Calls `fail` if the server ends before.
wait_until() {
  until "$@"; do
    if ! kill -0 $server 2> /dev/null; then fail "$(last_warnings)"; fi
    sleep 0.5
  done
}
last_warnings() { grep ' # ' log | tail -n 2 | sed 's/^[^#]*# //' | uniq | tr '\n' ' '; }

# keys: how many never expire, and how many there are
keys() { ask_here INFO keyspace | tr -d '\r' | awk -F '[:=,]' '/^db/ { lasting += $3 - $5; all += $3 } END { print lasting + 0, all + 0 }'; }

# says TEXT COMMAND...: whether the server's answer contains the text
says() { text=$1; shift; case $(ask_here "$@") in *"$text"*) true ;; *) false ;; esac; }

ask_here() { "$CLI" -s /run/redis/socket "$@" 2>&1; }
