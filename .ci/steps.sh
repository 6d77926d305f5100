# shellcheck shell=bash
# How `run` and `nightly` run their steps, count them, and end.
set -uo pipefail
export CI=true TEST_STRICT=1 NO_COLOR=1

here=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
work=$(mktemp -d)
passed=0
failed=0
# shellcheck source=.ci/machine.sh
. "$here/.ci/machine.sh"

# check COMMAND...: counts as one test.
check() {
  begin_step "$*"
  if "$@"; then
    end_step 1 0
  else
    echo "$*" >> "$work/failures"
    end_step 0 1
  fi
}

# run_tests COMMAND...: adds up the numbers in Jest's summary. Its lines are indented, so that
# only the sum of all stands alone.
run_tests() {
  local status summary good bad
  begin_step "$*"
  timeout --kill-after=30s 45m "$@" 2>&1 < /dev/null | tee "$work/log" | sed -u 's/^/    /'
  status=${PIPESTATUS[0]}
  # Tests:       1 failed, 238 passed, 239 total
  summary=$(grep '^Tests: ' "$work/log" | tail -n 1)
  good=$(sed -n 's/.* \([0-9]*\) passed.*/\1/p' <<< "$summary")
  bad=$(sed -n 's/.* \([0-9]*\) failed.*/\1/p' <<< "$summary")
  if [ "$status" -ne 0 ] || [ -z "$good" ]; then
    bad=${bad:-1}
    print_failures "$work/log" >> "$work/failures"
  fi
  end_step "${good:-0}" "${bad:-0}"
}

# print_failures LOG: the first lines of each failure that Jest reports, without console output.
print_failures() {
  awk '
    /^Summary of all failing tests/ { exit }
    /^(PASS|FAIL|Test Suites:) |^  ● Console/ { left = 0; next }
    /^  ● / { left = 40 }
    left-- > 0' "$1"
}

begin_step() {
  step=$1
  step_start=$SECONDS
  printf '\n=== %s\n' "$step"
}

# end_step PASSED FAILED
end_step() {
  passed=$((passed + $1))
  failed=$((failed + $2))
  printf '=== %s: %s passed, %s failed, %s s\n' "$step" "$1" "$2" "$((SECONDS - step_start))"
  [ "$2" -eq 0 ]
}

list_jobs() {
  tools/testing/jobs.sh list "$1" | tee "$work/jobs"
}

# jobs_that_need nothing|servers|cluster: those folders from list_jobs.
jobs_that_need() {
  sed -n "s/ $1$//p" "$work/jobs"
}

is_as_committed() {
  git status --short
  git --no-pager diff
  [ -z "$(git status --porcelain)" ]
}

# in_fresh_clone COMMAND...: runs the steps, and exits.
in_fresh_clone() {
  trap finish EXIT
  trap 'exit 1' INT TERM
  failed=1 # until the steps have reached their end
  check git clone --quiet "$here" "$work/checkout" && cd "$work/checkout" && "$@"
  failed=$((failed - 1))
}

finish() {
  stop_cluster
  # Repeated here, because a CI service may show only the end of a long log.
  if [ -s "$work/failures" ]; then
    printf '\n=== failures\n'
    cat "$work/failures"
  fi
  cd "$here" && rm -rf "$work"
  printf '\nafter %s s:\n%s passed, %s failed\n' "$SECONDS" "$passed" "$failed"
  exit $((failed > 0))
}
