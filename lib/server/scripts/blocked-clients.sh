# Sourced by: the scripts that order FAILOVER or CLUSTER FAILOVER. It uses library.sh's settings.
# Changes:    nothing by itself.

# pause_and_close_blocked CLI...: for a master that the servers are about to demote. It would answer
# clients in BLPOP and the like with the error UNBLOCKED. The pause keeps them from blocking again
# until the failover's own begins.
pause_and_close_blocked() {
  printf '%s\n' "CLIENT PAUSE $BLOCKED_PAUSE_MS WRITE" 'CLIENT LIST TYPE normal' |
    "$@" | sed -nE 's/^id=([0-9]+) .* flags=[^ ]*b.* cmd=(b[lrz]|xread).*/CLIENT KILL ID \1/p' |
    "$@" > /dev/null
}
