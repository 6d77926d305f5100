# shellcheck disable=SC2034
# Sourced by: library.sh.
# Changes:    nothing. This is the table of the scripts' timing constants.
#
# Each "Requires" is checked by the generator's tests. It may refer to DOWN_AFTER_MS and
# FAILOVER_TIMEOUT_MS (release.env, at least 4000), and to GRACE_SECONDS (the pod's
# terminationGracePeriodSeconds, at least 60).

# --- SAFETY. A wrong value here can lose data.

# Sentinel reads INFO from each Redis this often. Its default is 10 s.
INFO_PERIOD_MS=1000

# After this long, Sentinel has seen a new priority.
# Requires: NOTICE_SECONDS * 1000 > INFO_PERIOD_MS + 100
NOTICE_SECONDS=1.2

# A connection to a Service that still pointed at a deleted pod hangs. By default Sentinel keeps
# such a connection for 15 s, and would meanwhile replace a healthy master.
# Requires: RECONNECT_MS * 2 < DOWN_AFTER_MS
RECONNECT_MS=1000

# A restarted master gives Sentinel this long to promote a member that kept running.
# Requires: PROMOTION_SECONDS * 1000 > 2 * DOWN_AFTER_MS
PROMOTION_SECONDS=$((32 + DOWN_AFTER_MS / 500))

# failover.sh and shortcut.sh act only if Redis answered this recently. That leaves at least 2 s for
# their failover, which usually takes less than 1.3 s, before another Sentinel can start one. With
# TLS and a CPU limit, their checks alone can take 2 s.
# Requires: MAX_SILENCE_MS + 2000 <= DOWN_AFTER_MS
MAX_SILENCE_MS=$((DOWN_AFTER_MS / 2))

# After a crash, failover.sh gives Sentinel this long to read the replicas' final offsets. The last
# PING may be 1.1 s old by the crash, and the other steps take up to 0.5 s with a CPU limit.
# Requires: OFFSETS_MS > REFRESH_PERIOD_MS + 100 && OFFSETS_MS + 1100 + 500 <= MAX_SILENCE_MS
OFFSETS_MS=400
OFFSETS_POLL_SECONDS=0.05

# Sentinels announce the master to each other every 2 s. One that hears nothing may be out of date.
# Requires: MAX_HELLO_AGE_MS > 2000 && MAX_HELLO_AGE_MS < DOWN_AFTER_MS
MAX_HELLO_AGE_MS=3000

# A new Sentinel counts its own start as a hello, so failover.sh does not trust it yet.
# Requires: WARM_UP_SECONDS * 1000 > MAX_HELLO_AGE_MS
WARM_UP_SECONDS=4

# All waits of stop-redis.sh end this long after its start. Its last steps need up to 10 s.
# Requires: STOP_SECONDS + 6 * REPLY_SECONDS + NOTICE_SECONDS + 2 < GRACE_SECONDS
STOP_SECONDS=45

# The write pause of a stopping master must outlast it, unless catch_up rejects writes instead.
# Requires: PAUSE_MS > GRACE_SECONDS * 1000
PAUSE_MS=86400000

# Before a promotion, fence.sh suspends Sentinel while the replicas catch up. After 2 s without
# a tick, Sentinel would rest for 30 s (TILT). It also passes over a replica whose INFO is three
# periods old. DRAIN_MS is the write pause until Sentinel has chosen.
# Requires: SUSPEND_MS + 500 <= 2000 && SUSPEND_MS + 500 <= 2 * INFO_PERIOD_MS
# Requires: DRAIN_MS > SUSPEND_MS + REPLY_SECONDS * 1000
SUSPEND_MS=1500
DRAIN_MS=3000

# A master that is down gets this long to answer, which can delay the failover by as much.
# Requires: PROBE_SECONDS * 1000 < SUSPEND_MS
PROBE_SECONDS=0.5

# The write pause from then on outlasts the promotion, and ends before Sentinel tries another.
# A master that hangs gets it if it wakes up within FENCE_REPLY_SECONDS.
# Requires: FENCE_MS > FAILOVER_TIMEOUT_MS + INFO_PERIOD_MS && FENCE_MS < 2 * FAILOVER_TIMEOUT_MS
FENCE_MS=$((FAILOVER_TIMEOUT_MS + 2000))
FENCE_REPLY_SECONDS=2

# The period of a stopping master's PINGs to its replicas.
NEVER_SECONDS=1000000

# Clocks are inexact, so status.sh and init.sh treat last writes this close together as a tie.
TIE_SECONDS=2

# --- SPEED. A wrong value here makes an outage longer, or wastes CPU.

# The timeout of each command.
# Requires: 2 * REPLY_SECONDS * 1000 < DOWN_AFTER_MS
REPLY_SECONDS=1

# The pause between attempts: in a promotion, while clients wait, while a member starts, at rest.
POLL_SECONDS=0.01
RETRY_SECONDS=0.1
BUSY_SECONDS=0.5
IDLE_SECONDS=5
REST_SECONDS=$IDLE_SECONDS # for reload-tls.sh

# When Redis starts, its own node knows the pod. Other nodes learn of it about a second later, and
# Linux repeats a connection attempt after 1 and 3 s. reconcile.sh closes the Sentinels' links after
# that. A rollout stops the next pod later still. A drain may not: Sentinel can't choose this member
# until it has reconnected, within 0.1 s.
RENEW_LINKS_SECONDS=5

# Sentinels that stand for election at the same moment can all lose, so each waits a bit longer.
STAGGER_MS=200

# A stopping master keeps serving this long if its successor would have too few replicas.
# Requires: SPARE_REPLICA_SECONDS * 3 <= STOP_SECONDS
SPARE_REPLICA_SECONDS=15

# A promotion that failover.sh can't announce shows at Sentinel's next INFO. So stop-redis.sh has it
# read INFO, and stops Redis HEAD_START_SECONDS later: the next read comes just after the promotion.
# Requires: REFRESH_SECONDS * 1000 >= REFRESH_PERIOD_MS + 100
# Requires: HEAD_START_SECONDS * 1000 + 500 < INFO_PERIOD_MS
REFRESH_PERIOD_MS=50
REFRESH_SECONDS=0.15
HEAD_START_SECONDS=0.4

# A new master gets this long for its replicas to join, before the shortcut sends clients to it.
# Requires: JOIN_MS < REPLY_SECONDS * 1000
JOIN_MS=300

# After its hello, only failover.sh redirects the replicas, until Sentinel's routine repair. So it
# waits this long for Sentinels that save to a slow disk, and then for a replica that stalls.
ANNOUNCE_SECONDS=4

# After Redis has exited, Sentinel stays up this long for an ordered failover to end.
FAILOVER_END_SECONDS=3
