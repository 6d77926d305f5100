# shellcheck shell=sh disable=SC2034
# Sourced by: replace.sh and distribute.sh, which the command line begins with this text.
# Changes:    nothing by itself.
#
# A restore that has not finished leaves a library of functions, which `status` and backup.sh look
# for. Like a key, it reaches the replicas and the disk. But it needs no slot, and is never evicted.

MARK=unfinished_restore
# Quoted for the standard input of the CLI.
MARK_LIBRARY="\"#!lua name=$MARK\\nredis.register_function('$MARK', function() end)\""
