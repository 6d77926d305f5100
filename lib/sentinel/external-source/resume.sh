#!/bin/sh
# Called by: operators, in any pod of a standby that is paused.
# Changes:   lets each paused member replicate again. The primary's data then OVERWRITES its own.
. /etc/redis/source.sh

# resume HOST: its guard.sh accepts the history that the primary has now, and no later one.
resume() {
  has_login "$1" paused && redis_ok "$1" CONFIG SET masteruser resumed &&
    echo "resumed=$(pod_at "$1")"
}

in_parallel "$MEMBERS" resume | grep . || refuse 'no member is paused'
