# Functions for Jobs that start a redis of their own, in the folder /backup.

# start_server LINE...: with the settings of the members, and these lines of redis.conf
start_server() {
  {
    sed 's/@SELF@/127.0.0.1/' /etc/redis/redis.conf
    if grep -q '^tls-port' /etc/redis/redis.conf; then echo 'tls-port 0'; fi
    printf '%s\n' 'port 0' 'unixsocket /backup/socket' 'dir /backup' 'dbfilename dump.rdb' 'appendonly no' 'rdb-del-sync-files no' 'maxmemory 0' "$@"   # without a limit, it evicts no key
    if [ -n "$REDISCLI_AUTH" ]; then setting masterauth "$REDISCLI_AUTH"; fi
  } > /run/redis/redis.conf
  "$SERVER" /run/redis/redis.conf > /backup/log 2>&1 &
  server=$!
}

# wait_until COMMAND...: until it succeeds
wait_until() {
  until "$@"; do
    if ! kill -0 $server 2> /dev/null; then fail "$(grep ' # ' /backup/log | tail -n 2 | sed 's/^[^#]*# //' | tr '\n' ' ')"; fi
    sleep 0.5
  done
}

# says TEXT COMMAND...: whether the server's answer contains the text
says() { text=$1; shift; case $(ask_here "$@") in *"$text"*) true ;; *) false ;; esac; }

ask_here() ( unset REDISCLI_AUTH; "$CLI" -s /backup/socket "$@" 2>&1 )
