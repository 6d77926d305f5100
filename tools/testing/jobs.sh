#!/bin/sh
# How CI splits the tests after `npm test` into jobs: one for each folder, of at most 45 minutes on
# two cores. Run it in the root of the repository.
#
#   jobs.sh list commit|nightly  prints each folder, and whether it needs servers or a cluster
#   jobs.sh run FOLDER...        runs Jest on those folders of one tier, with the settings of the first
#
# In place of a folder, nightly:NAME is a project of test/nightly/jest.config.js.
set -eu

needs() {
  case $1 in
    test/e2e | test/nightly/e2e-*) echo cluster ;;
    test/integration/sentinel | test/integration/shards | test/integration/stores) echo servers ;;
    test/integration/data-shapes) echo servers ;;
    test/nightly/languages | test/nightly/programs | test/nightly/sweeps) echo nothing ;;
    nightly:chart-sweeps) echo nothing ;;
    test/nightly/* | nightly:*) echo servers ;;
    *) echo nothing ;;
  esac
}

# Tests with servers often wait, so some folders can have more workers than there are cores. With
# too many, failover.sh misses its deadline for lack of CPU, and planned stops end in elections.
workers() {
  case $1 in
    test/nightly/languages) echo 4 ;;
    test/integration/sentinel | test/integration/shards) echo 4 ;;
    test/integration/data-shapes | test/integration/stores) echo 4 ;;
    test/nightly/scenarios) echo 3 ;;
    test/e2e | test/nightly/random | test/nightly/newest) echo 2 ;;
    test/nightly/clients | test/nightly/e2e-*) echo 1 ;;
    *) echo 100% ;;
  esac
}

describe() {
  for folder in "$@"; do
    echo "${folder%/} $(needs "${folder%/}")"
  done
}

list_commit() {
  describe test/integration/*/ test/e2e
}

list_nightly() {
  # Their generated tests run again, with the night's seed.
  describe test/unit test/integration/*/ | grep ' nothing$'
  # These run again with the default version of rclone, which only the nightly jobs build.
  describe test/integration/stores
  describe nightly:chart-sweeps
  describe nightly:changes-and-faults nightly:second-engines
  describe nightly:triggers-redis nightly:triggers-valkey
  describe nightly:gray-redis nightly:gray-valkey nightly:gray-redis-tls nightly:gray-valkey-tls
  describe nightly:shards-redis nightly:shards-valkey nightly:shapes-redis nightly:shapes-valkey
  # A cluster takes CPU from other tests, so its jobs come last.
  describe test/nightly/*/ | grep -v ' cluster$'
  describe test/nightly/*/ | grep ' cluster$'
}

run() {
  folder=$1
  tier=$(echo "$folder" | cut -d / -f 2)
  script=test:$tier
  if [ "$tier" = unit ]; then
    script='test'
  fi
  wrapper=''
  if [ "$(needs "$folder")" = cluster ]; then
    wrapper=${CLUSTER_EXEC:-}
  fi
  # shellcheck disable=SC2046,SC2086 # a command with its arguments, and a list of folders
  exec $wrapper npm run "$script" -- --maxWorkers="$(workers "$folder")" $(printf '%s/ ' "$@")
}

case "${1:-} ${2:-}" in
  'list commit') list_commit ;;
  'list nightly') list_nightly ;;
  'run nightly:'?*) exec npm run test:nightly -- --maxWorkers=3 --selectProjects "${2#nightly:}" ;;
  'run '?*) shift && run "$@" ;;
  *)
    echo 'usage: jobs.sh list commit|nightly, or jobs.sh run FOLDER...' >&2
    exit 2
    ;;
esac
