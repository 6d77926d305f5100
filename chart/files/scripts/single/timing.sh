# shellcheck disable=SC2034
# Sourced by: library.sh.
# Changes:    nothing. This is the table of the scripts' timing constants.

REPLY_SECONDS=4  # the timeout of each command
BUSY_SECONDS=0.5 # the pause between attempts at startup
REST_SECONDS=5   # the pause between checks that are not urgent
PAUSE_MS=1500    # the longest pause of writes; replicas confirm them once a second

# A stopping server waits this long for its replicas. Redis itself may then wait 10 s more.
# Requires: 2 * REPLY_SECONDS + STOP_SECONDS + 10 < GRACE_SECONDS
STOP_SECONDS=40
