#!/bin/sh
# Called by: Kubernetes, as the command of the copy Job.
# Changes:   copies all keys and functions of the source, which it only reads, into an empty
#            release, and then compares them. PROGRESS_KEY lets the next pod resume after errors.
# The Job sets SOURCE_HOSTS, SOURCE_PORT, the variables of source_options, and SOURCE_MASTER_NAME if
# the hosts are Sentinels. copy.lua does the work on both servers, and explains a POSITION.
. /etc/redis/job.sh
. /etc/redis/copy-functions.sh
. /etc/redis/source-options.sh

LUA=$(cat /etc/redis/pieces.lua /etc/redis/copy.lua)
readonly PROGRESS_KEY=cdk8s-redis-ha:copy
readonly NEXT_POSITION=/run/redis/next-position
readonly SOURCE_PASSWORD=/run/secrets/source/password

readonly DISCOVERY_SECONDS=10
readonly COMMAND_SECONDS=300
readonly MASTER_WAIT_SECONDS=120 # the release may have been applied together with this Job
readonly LOG_INTERVAL_SECONDS=10

# Set once by `connect`: "HOST PORT", the run id of that server, the release's master, and the
# bytes of its largest value.
SOURCE=''
RUN_ID=''
MASTER=''
LARGEST_VALUE=''

# ask_external SECONDS HOST PORT COMMAND...
ask_external() (
  seconds=$1
  host=$2
  port=$3
  shift 3
  unset REDISCLI_AUTH
  if [ -e "$SOURCE_PASSWORD" ]; then
    REDISCLI_AUTH=$(head -n 1 "$SOURCE_PASSWORD" | tr -d '\r')
    export REDISCLI_AUTH
  fi
  timeout "$seconds" "$CLI" $(source_options "$host") -h "$host" -p "$port" "$@" 2>&1
)

ask_source() {
  ask_external "$COMMAND_SECONDS" $SOURCE "$@"
}

ask_release() {
  timeout "$COMMAND_SECONDS" "$CLI" $CLI_OPTIONS -h "$MASTER" -p 6379 "$@" 2>&1
}

# A Sentinel without a password rejects ours first, but still replies.
source_named_by() {
  ask_external "$DISCOVERY_SECONDS" "$1" "$SOURCE_PORT" \
    SENTINEL GET-MASTER-ADDR-BY-NAME "$SOURCE_MASTER_NAME" | tail -n 2 | paste -s -d ' ' -
}

# Prints "HOST PORT". Fails, and prints their replies, unless all responding Sentinels agree.
find_source() {
  local replies
  if [ -z "$SOURCE_MASTER_NAME" ]; then
    echo "$SOURCE_HOSTS $SOURCE_PORT"
    return
  fi
  replies=$(in_parallel "$SOURCE_HOSTS" source_named_by | sort -u)
  if [ "$(echo "$replies" | grep -Ecx '[^ ]+ [0-9]+')" != 1 ]; then
    echo "$replies" | paste -s -d ';' -
    return 1
  fi
  echo "$replies" | grep -Ex '[^ ]+ [0-9]+'
}

# is_sharded INFO: also if the source does not tell its number of shards.
is_sharded() {
  has "$1" cluster_enabled:1 && ! has "$(ask_source CLUSTER INFO | tr -d '\r')" cluster_size:1
}

# An alias can lead back here, and the empty release would then be reported as equal to its source.
is_member() {
  local member
  for member in $MEMBERS; do
    has "$(redis "$member" INFO server | tr -d '\r')" "run_id:$RUN_ID" && return 0
  done
  return 1
}

# Sets SOURCE, RUN_ID and `info`, or `problem`.
reach_source() {
  if ! SOURCE=$(find_source); then
    problem="the source's Sentinels do not agree on a master: $SOURCE"
    return 1
  fi
  info=$(ask_external "$DISCOVERY_SECONDS" $SOURCE INFO | tr -d '\r')
  RUN_ID=$(field "$info" run_id)
  problem="no answer from the source at $SOURCE: $info"
  [ -n "$RUN_ID" ]
}

connect() {
  local info problem
  await_network reach_source || die "$problem"
  retry "$MASTER_WAIT_SECONDS" has_master # first, because is_member must reach the members
  ! is_member || give_up "Nothing changed: the source at $SOURCE is a member of this release."
  ! is_sharded "$info" ||
    give_up 'The source is a cluster, and CLUSTER INFO does not show that it has only one shard.'
  ! has "$info" master_link_status:down ||
    give_up 'The source is a replica without a master, so it may lack keys. Copy from the master.'
  MASTER=$(running_master) || die 'the release has no master'
  LARGEST_VALUE=$(ask_release CONFIG GET proto-max-bulk-len | grep -Ex '[0-9]+') ||
    die "the release's master does not tell its largest value"
}

# Prints the position to start from. Exits if there is none.
first_position() {
  local saved
  saved=$(ask_release GET "$PROGRESS_KEY")
  case $saved in
    "copy $RUN_ID "*)
      log "resuming after $(keys_at "$saved") keys"
      echo "$saved"
      return
      ;;
    'copy '*) log 'the source has restarted: copying everything again' ;;
    '')
      [ "$(ask_release INFO keyspace | tr -d '\r')" = '# Keyspace' ] ||
        give_up 'Nothing changed: the release already has keys, and this Job needs an empty one.'
      ;;
    *) die "the release's master replied: $saved" ;;
  esac
  echo "copy $RUN_ID 0 0 0"
}

# keys_at POSITION: how many keys come before it.
keys_at() {
  echo "$1" | cut -d ' ' -f 5
}

# run_page SHA POSITION: copies or compares some keys, and writes NEXT_POSITION. Prints errors.
run_page() {
  ask_source EVAL "$LUA" 0 "$1" "$2" "$LARGEST_VALUE" | {
    IFS= read -r next
    echo "$next" > "$NEXT_POSITION"
    case $next in
      'copy '* | 'compare '*) ask_release --pipe ;;
      *)
        echo "the source replied: $next"
        cat > /dev/null
        false
        ;;
    esac
  }
}

# process_page SHA POSITION: fails if keys differ, and exits after any other error.
process_page() {
  local errors
  # Twice, because a key may expire after one server is read and before the other is.
  errors=$(run_page "$@") || errors=$(run_page "$@") || {
    errors=$(echo "$errors" | grep -Ev '^(All data transferred|Last reply received|errors: )')
    case $errors in
      DIFFERENT*) log "$errors" ;;
      'the source replied: TOOLARGE '*)
        give_up "${errors#*TOOLARGE }. Raise the memory limit, empty the release, and start the" \
          'Job again.'
        ;;
      *) die "$(echo "$errors" | sort -u | head -n 5)" ;;
    esac
    return 1
  }
}

is_at_end() {
  [ "$(echo "$1" | cut -d ' ' -f 3)" = end ]
}

# process_all POSITION: fails if any keys differ.
process_all() {
  local position="$1" sha logged_at result=0
  sha=$(ask_release SCRIPT LOAD "$LUA")
  logged_at=$(now)
  until is_at_end "$position"; do
    process_page "$sha" "$position" || result=1
    read -r position < "$NEXT_POSITION"
    if is_at_end "$position" || [ $(($(now) - logged_at)) -ge "$LOG_INTERVAL_SECONDS" ]; then
      log "${position%% *}: $(keys_at "$position") keys"
      logged_at=$(now)
    fi
  done
  return "$result"
}

count_lasting_keys() {
  tr -d '\r' | awk -f /etc/redis/lasting-keys.awk
}

# The comparison misses keys that only the release has, but the key count reveals them.
print_different_counts() {
  {
    ask_source INFO keyspace | count_lasting_keys | sed 's/^/source /'
    ask_release INFO keyspace | count_lasting_keys | sed 's/^/release /'
  } | awk -f /etc/redis/different-counts.awk
}

evicted_keys() {
  field "$(ask_release INFO stats | tr -d '\r')" evicted_keys
}

main() {
  local position evicted counts is_equal=yes
  prepare_job
  connect
  position=$(first_position) || exit
  log "copying from $SOURCE to $MASTER"
  copy_functions
  evicted=$(evicted_keys)
  process_all "$position"
  process_all "compare $RUN_ID 0 0 0" || is_equal=no
  compare_functions || is_equal=no

  counts=$(print_different_counts)
  [ -z "$counts" ] || log "DIFFERENT counts of keys without a TTL. $counts"
  ask_release DEL "$PROGRESS_KEY" > /dev/null
  # The comparison skips large hashes with expiring fields, so it can miss an eviction.
  [ "$(evicted_keys)" = "$evicted" ] ||
    give_up 'The release evicted keys during the copy. Raise the memory limit, empty the' \
      'release, and start the Job again.'
  if [ "$is_equal" = no ] || [ -n "$counts" ]; then
    give_up 'The release differs from the source. Stop all writers, empty the release, and' \
      'start the Job again.'
  fi
  log "The release matches the source: $(keys_at "$(cat "$NEXT_POSITION")") keys."
}

main
