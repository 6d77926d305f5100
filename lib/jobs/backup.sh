#!/bin/sh
# The first container of a backup. It knows the password of redis, and not the store.
. /etc/redis/library.sh
. /etc/redis/server.sh
cd /backup || exit 1
fail() { log "No backup: $*"; exit 1; }
began=$(date +%s)

# types: how many keys each type has, as in `2 hash, 10 string`
types() {
  ask_here EVAL "
    local counts, words = {}, {}
    for database in redis.call('INFO', 'keyspace'):gmatch('db(%d+):') do
      redis.call('SELECT', database)
      local page = { '0' }
      repeat
        page = redis.call('SCAN', page[1], 'COUNT', 1000)
        for _, key in ipairs(page[2]) do local kind = redis.call('TYPE', key).ok; counts[kind] = (counts[kind] or 0) + 1 end
      until page[1] == '0'
    end
    for kind, count in pairs(counts) do words[#words + 1] = count .. ' ' .. kind end
    return table.concat(words, ', ')" 0
}

# has_copied: whether all data of the source is here. Fails if the source is gone.
silent=0
has_copied() {
  case $(ask_redis "$source" PING) in PONG | LOADING* | MASTERDOWN*) silent=0 ;; *) silent=$((silent + 1)) ;; esac
  if [ $silent = 20 ]; then fail "$source does not answer any more. The next try takes another member."; fi
  says master_link_status:up INFO replication
}

# A replica of a replica: neither the master nor Sentinel notices it.
for member in $OTHERS; do
  answer=$(ask_redis "$member" INFO replication)
  case $answer in *master_link_status:up*) source=$member ;; esac
done
if [ -z "$source" ]; then source=$(find_master); fi   # a release with one member
if [ -z "$source" ]; then fail "no member has all data: none is master, and none is connected to a master. The last one said: $(echo "$answer" | head -n 1)"; fi
log "copying $source"
start_replica "$source"
wait_until has_copied
ask_here REPLICAOF NO ONE > /dev/null
if [ "$(ask_here EXISTS cdk8s-redis-ha:copy)" = 1 ]; then fail 'a copy into the release has not ended, so keys are missing'; fi
answer=$(ask_here SAVE)
if [ "$answer" != OK ]; then fail "$answer"; fi
saved=$(keys)
stop_server

if [ "${saved#* }" = 0 ]; then fail 'the release has no keys, and an empty backup could replace the last one with data'; fi

# A backup that no server can load is none.
start_server
wait_until says PONG PING
loaded=$(keys)
if [ "${saved% *}" != "${loaded% *}" ]; then fail "the file has ${loaded% *} keys that never expire, and redis had ${saved% *}"; fi
log "saved and loaded ${loaded#* } keys: $(types); $((${loaded#* } - ${loaded% *})) of them expire"
stop_server
echo "${loaded#* } $began" > /backup/loaded   # for upload.sh
