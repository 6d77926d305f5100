# shellcheck disable=SC2034
# Sourced by: library.sh.
# Changes:    nothing. This is the table of the scripts' timing constants.
#
# Each "Requires" is checked by the generator's tests. It may refer to NODE_TIMEOUT_MS (release.env)
# and to GRACE_SECONDS (the pod's terminationGracePeriodSeconds, at least 60).

# --- SAFETY. A wrong value here can lose data.

# The timeout of each command.
REPLY_SECONDS=1

# After this long, no script still acts on what it read before a member was held back, and a move
# for which the manager held it back has begun.
# Requires: NOTICE_SECONDS >= 2 * REPLY_SECONDS
NOTICE_SECONDS=2

# A server gives up an ordered failover after 5 s.
# Requires: ELECTION_SECONDS > 5
ELECTION_SECONDS=6

# Redis lets a replica win with the votes of its previous election, and the others then ignore it.
# So the manager turns no master into a replica until those votes have expired.
# Requires: QUIET_SECONDS * 1000 > 4 * NODE_TIMEOUT_MS
QUIET_SECONDS=$((NODE_TIMEOUT_MS / 200))

# A former master waits this long for its replicas to answer, because they may have newer data.
REPLICA_SECONDS=30

# A replica is stale if it lost its link this much earlier than the master's last write to disk.
TIE_SECONDS=5

# The same for when it last heard from the master. Members ping each other twice in a node timeout.
LAST_HEARD_SECONDS=$((TIE_SECONDS + NODE_TIMEOUT_MS / 2000))

# reconcile.sh asks its server this often, so that it notices a hang before the other members do.
# Requires: (WATCH_SECONDS + REPLY_SECONDS) * 1000 <= NODE_TIMEOUT_MS
WATCH_SECONDS=$((NODE_TIMEOUT_MS < 8000 ? NODE_TIMEOUT_MS / 2000 : 4))

# stop.sh starts no handover later than this. The server then needs up to 10 s to exit.
# Requires: STOP_SECONDS + ELECTION_SECONDS + 6 * REPLY_SECONDS + 10 < GRACE_SECONDS
STOP_SECONDS=36

# --- SPEED. A wrong value here makes an outage longer, or wastes CPU.

# The pause between attempts: while clients wait, and while something is left to do.
RETRY_SECONDS=0.1
BUSY_SECONDS=0.5

# The pause between the manager's rounds: while something is left to do, and at rest.
ROUND_SECONDS=1
REST_SECONDS=10

# A failover looks like a conflict for a moment. The manager reports one that lasts this long.
CONFIRM_SECONDS=10

# The servers elect a replica for ten node timeouts after it has lost its link. Then outage.sh does.
OUTAGE_SECONDS=$((NODE_TIMEOUT_MS / 100))

# A move that keeps failing is tried this often. Each attempt suspends the target's failover.
BACKOFF_SECONDS=120

# reconcile.sh kills a server that has been silent this long, even if none can replace it.
# Requires: HUNG_SECONDS * 1000 > 2 * NODE_TIMEOUT_MS
HUNG_SECONDS=$((50 + NODE_TIMEOUT_MS / 400))

# All shards roll at once, and simultaneous elections split the votes. A stopping master waits one
# second for each shard before it, modulo this number.
# Requires: STAGGER_SECONDS * 4 < STOP_SECONDS
STAGGER_SECONDS=8

# A former master redirects its clients this long before it exits.
REDIRECT_SECONDS=1

# The pause of blocked-clients.sh.
# Requires: BLOCKED_PAUSE_MS > REPLY_SECONDS * 1000
BLOCKED_PAUSE_MS=2000
