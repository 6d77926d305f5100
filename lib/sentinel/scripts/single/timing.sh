# shellcheck disable=SC2034
# Sourced by: library.sh.
# Changes:    nothing. This is the table of the scripts' timing constants.

REPLY_SECONDS=4  # the timeout of each command
BUSY_SECONDS=0.5 # the pause between attempts at startup
REST_SECONDS=5   # the pause between checks that are not urgent
CONFIRM_MS=1500  # the wait for replicas while writes are paused; they confirm once a second
PAUSE_MS=60000   # that pause must last until Redis exits

# A stopping server waits this long for its replicas. Redis itself may then wait 10 s more.
# Requires: 2 * REPLY_SECONDS + STOP_SECONDS + 10 < GRACE_SECONDS
STOP_SECONDS=40
