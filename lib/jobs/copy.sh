#!/bin/sh
# The Job that copies all keys of another server, which it only reads, into the release, and then compares them. After an error Kubernetes starts it again, and
# it continues from the position saved in the key cdk8s-redis-ha:copy.
# The Job sets SOURCE_HOSTS, SOURCE_PORT, SOURCE_OPTIONS (of redis-cli), and SOURCE_MASTER_NAME, if sentinels name the source.
. /etc/redis/library.sh
lua=$(cat /etc/redis/copy.lua)
try_again() { log "$*"; exit 1; }
give_up() { log "$*"; exit 3; }   # after exit code 3, Kubernetes does not start the Job again
keys() { echo "$progress" | cut -d ' ' -f 5; }   # how many are copied or compared so far

ask_release() { timeout 300 "$CLI" $CLI_OPTIONS -h "$MASTER" -p 6379 "$@" 2>&1; }
ask_source() (
  unset REDISCLI_AUTH
  if [ -e /run/secrets/source/password ]; then REDISCLI_AUTH=$(head -n 1 /run/secrets/source/password); export REDISCLI_AUTH; fi
  timeout 300 "$CLI" $SOURCE_OPTIONS -h "${SOURCE% *}" -p "${SOURCE#* }" "$@" 2>&1
)

# --- both servers ---
for host in $SOURCE_HOSTS; do
  SOURCE="$host $SOURCE_PORT"
  if [ -n "$SOURCE_MASTER_NAME" ]; then SOURCE=$(ask_source SENTINEL GET-MASTER-ADDR-BY-NAME "$SOURCE_MASTER_NAME" | tail -n 2 | paste -s -d ' '); fi
  run_id=$(ask_source INFO server | tr -d '\r' | sed -n 's/^run_id://p')
  if [ -n "$run_id" ]; then break; fi
done
if [ -z "$run_id" ]; then try_again "no answer from the source at $SOURCE_HOSTS: $(ask_source INFO server)"; fi
case $(ask_source CLUSTER INFO) in *cluster_size:[2-9]* | *cluster_size:1[0-9]*) give_up 'The source is a cluster: each server has only a part of the keys.' ;; esac
tries=0   # a release that was applied together with this Job needs a moment
until MASTER=$(find_master); answer=$(ask_release INFO replication); case $answer in *role:master*) true ;; *) false ;; esac; do
  tries=$((tries + 1))
  if [ $tries = 120 ]; then try_again "The release has no master: $answer"; fi
  sleep 1
done
sha=$(ask_release SCRIPT LOAD "$lua")

progress=$(ask_release GET cdk8s-redis-ha:copy)
case $progress in
  "copy $run_id "*) log "going on after $(keys) keys" ;;
  'copy '*) log 'the source has restarted: copying everything again'; progress="copy $run_id 0 0 0" ;;
  '')
    if [ "$(ask_release INFO keyspace | tr -d '\r')" != '# Keyspace' ]; then give_up 'Nothing was changed: the release has keys already, and this Job writes only into an empty one.'; fi
    progress="copy $run_id 0 0 0" ;;
  *) try_again "the master of the release answered: $progress" ;;
esac

# --- the keys ---
# page: copies or compares some keys, and writes the new position into the file `next`
page() {
  ask_source EVAL "$lua" 0 "$sha" "$progress" | {
    IFS= read -r next
    echo "$next" > /run/redis/next
    case $next in 'copy '* | 'compare '*) ask_release --pipe ;; *) echo "the source answered: $next"; cat > /dev/null; false ;; esac
  }
}

logged_at=$(date +%s) different=''
log "copying from $SOURCE to $MASTER"
while :; do
  # Try twice: a key may expire after one server is read, and before the other one is.
  if ! problems=$(page) && ! problems=$(page); then
    problems=$(echo "$problems" | grep -v -e '^All data transferred' -e '^Last reply received' -e '^errors: ')
    case $problems in DIFFERENT*) log "$problems"; different=yes ;; *) try_again "$(echo "$problems" | sort -u | head -n 5)" ;; esac
  fi
  read -r progress < /run/redis/next
  if [ $(($(date +%s) - logged_at)) -ge 10 ]; then log "${progress%% *}: $(keys) keys"; logged_at=$(date +%s); fi
  case $progress in
    'copy '*' end 0 '*) log "copied $(keys) keys, comparing them"; progress="compare $run_id 0 0 0" ;;
    'compare '*' end 0 '*) break ;;
  esac
done

# The comparison does not find keys that the source has deleted meanwhile, but the numbers of keys do. Keys that expire vanish by themselves.
count_without_expiry() { tr -d '\r' | awk -F '[:=,]' '/^db/ && $3 > $5 { print $1 ": " $3 - $5 " keys" }'; }
theirs=$(ask_source INFO keyspace | count_without_expiry) ours=$(ask_release INFO keyspace | count_without_expiry)
if [ "$theirs" != "$ours" ]; then log "DIFFERENT numbers of keys without an expiry: the source has ${theirs:-none}; the release has ${ours:-none}"; different=yes; fi
ask_release DEL cdk8s-redis-ha:copy > /dev/null
if [ -n "$different" ]; then give_up 'The release is not equal to the source. Stop everything that writes to them, empty the release, and start the Job again.'; fi
log "The release is equal to the source: $(keys) keys."
