# Sourced by: the scripts that back up, restore or adopt data, after library.sh.
# Changes:    nothing by itself. These functions run a private Redis, one at a time, with its files
#             in the current directory. It is not a member, and is never promoted.

readonly PRIVATE_CONF=/run/redis/private.conf
readonly PRIVATE_SOCKET=/run/redis/socket
readonly PRIVATE_REPLY_SECONDS=5

# Nothing listens here. A replica of this address keeps its data exactly as it is, whereas a master
# would delete keys and hash fields as they expire.
readonly NO_MASTER='127.0.0.1 1'

# Set by start_server.
server_pid=''

# The members' settings, so that it loads the same modules and understands the replication stream.
# It announces an address in .invalid, so that nothing takes it for a member.
print_inherited_config() {
  sed 's/@SELF@/backup.invalid/' /etc/redis/redis.conf
}

# The checksum reveals a file that was damaged in the store or on its way. A diskless sync needs no
# room for a second copy of the file.
print_private_config() {
  if grep -q '^tls-port' /etc/redis/redis.conf; then
    echo 'tls-port 0'
  fi
  cat << CONF
port 0
unixsocket $PRIVATE_SOCKET
appendonly no
save ""
rdbcompression yes
rdbchecksum yes
repl-diskless-sync yes
rdb-del-sync-files no
maxmemory 0
repl-timeout 60
replica-serve-stale-data yes
replica-priority 0
replica-announced no
shutdown-on-sigterm nosave force now
CONF
  if [ -n "${REDISCLI_AUTH:-}" ]; then
    print_setting masterauth "$REDISCLI_AUTH"
    print_setting requirepass "$REDISCLI_AUTH"
  fi
}

# start_server DIRECTIVE...
start_server() {
  {
    print_inherited_config
    print_private_config
    printf '%s\n' "$@"
  } > "$PRIVATE_CONF"
  # It would exit on a locale in LANG that the image lacks.
  LC_ALL=C "$SERVER" "$PRIVATE_CONF" > server.log 2>&1 &
  server_pid=$!
}

# Serves dump.rdb on the members' port, so it needs their password.
start_listening_server() {
  if [ -d "$MOUNTED" ] && ! is_password "$MOUNTED/default"; then
    die 'the password in the Secret is empty'
  fi
  start_server "$(grep -E '^(tls-)?port ' /etc/redis/redis.conf)"
}

# start_replica HOST: loads straight into memory, because a member may share the disk.
start_replica() {
  start_server "replicaof $1 6379" 'repl-diskless-load swapdb'
}

stop_server() {
  kill "$server_pid"
  wait "$server_pid"
}

is_server_running() {
  kill -0 "$server_pid" 2> /dev/null
}

# wait_for COMMAND...: repeats the command until it succeeds. Fails if the server exits.
wait_for() {
  until "$@"; do
    is_server_running || return 1
    sleep "$BUSY_SECONDS"
  done
}

# From Redis 8.12 on, a server also warns whenever it has waited for a CPU.
last_warnings() {
  grep ' # ' server.log | grep -vE 'for SYNC|off-CPU' | tail -n 2 |
    sed 's/^[^#]*# //' | paste -s -d ' ' -
}

# private COMMAND...
private() {
  timeout "$PRIVATE_REPLY_SECONDS" "$CLI" -s "$PRIVATE_SOCKET" "$@" 2>&1 | tr -d '\r'
}

# private_slow COMMAND...: for a command whose duration depends on the amount of data.
private_slow() {
  "$CLI" -s "$PRIVATE_SOCKET" "$@" 2>&1
}

has_loaded() {
  [ "$(private PING)" = PONG ]
}

has_synced() {
  is_linked "$(private INFO replication)"
}

# is_writing_aof INFO: the append-only file does not have all data yet.
is_writing_aof() {
  has "$1" aof_rewrite_in_progress:1 || has "$1" aof_rewrite_scheduled:1
}

stop_replicating() {
  [ "$(private_slow REPLICAOF $NO_MASTER)" = OK ]
}

private_key_count() {
  key_count "$(private_slow INFO keyspace)"
}

# The bytes that a server compares with maxmemory. They include the overhead of each key.
private_used_memory() {
  local info
  info=$(private_slow INFO memory | tr -d '\r')
  echo $(($(field "$info" used_memory) - $(field "$info" mem_not_counted_for_evict)))
}
