# shellcheck shell=bash
# How the gate and the soak run their steps, count them, and end.
set -uo pipefail
export CI=true TEST_STRICT=true NO_COLOR=1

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
    end_step 0 1
  fi
}

# run_tests COMMAND...: adds the command's own sum. Its lines are indented, so that only the sum of
# all stands alone.
run_tests() {
  local status good bad
  begin_step "$*"
  timeout --kill-after=30s 45m "$@" 2>&1 < /dev/null | tee "$work/log" | sed -u 's/^/    /'
  status=${PIPESTATUS[0]}
  read -r good _ bad _ < <(grep -E '^[0-9]+ passed, [0-9]+ failed' "$work/log" | tail -n 1)
  if [ "$status" -ne 0 ] && [ "${bad:-0}" -eq 0 ]; then
    bad=1
  fi
  end_step "${good:-0}" "${bad:-1}"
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

list_parts() {
  npm run --silent "$1" -- --list | tee "$work/parts"
}

# run_parts SCRIPT [PART...]: runs parts of test/run/parts.ts, by default all that the npm script
# lists. The cluster starts only when it is needed, because it takes CPU from other tests.
run_parts() {
  local script=$1 parts part
  shift
  check list_parts "$script" || return
  check install_servers || return
  parts=${*:-$(cut -d ' ' -f 1 "$work/parts")}
  for part in $parts; do
    if grep -qE "^$part +cluster" "$work/parts"; then
      check start_cluster || return
    fi
    run_tests npm run --silent "$script" -- --built "$part"
  done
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
  cd "$here" && rm -rf "$work"
  printf '\nafter %s s:\n%s passed, %s failed\n' "$SECONDS" "$passed" "$failed"
  exit $((failed > 0))
}
