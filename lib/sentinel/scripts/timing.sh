# shellcheck disable=SC2034
# Sourced by: library.sh.
# Changes:    nothing. This is the table of the scripts' timing constants.
#
# Each "Requires" is checked by the generator's tests. It may refer to DOWN_AFTER_MS and
# FAILOVER_TIMEOUT_MS (release.env, at least 4000), to COPY_SECONDS (release.env), and to
# GRACE_SECONDS (the pod's terminationGracePeriodSeconds, at least 60). Sentinel's timer ticks at
# least every 100 ms.

# --- SAFETY. A wrong value here can lose data.

# Sentinel reads INFO from each Redis this often. Its default is 10 s.
INFO_PERIOD_MS=1000

# After this long, Sentinel has seen a new priority.
# Requires: NOTICE_SECONDS * 1000 > INFO_PERIOD_MS + 100
NOTICE_SECONDS=1.2

# Sentinel sends PING this often, which is how watch.sh learns of silence. Its default is 1 s. While
# the master is down, it passes over a replica whose INFO is five of these periods old.
# Requires: 5 * PING_PERIOD_MS > INFO_PERIOD_MS + 300
PING_PERIOD_MS=300

# A connection to a Service that still pointed at a deleted pod hangs. By default Sentinel keeps
# such a connection for 15 s, and would meanwhile replace a healthy master.
# Requires: RECONNECT_MS * 2 < DOWN_AFTER_MS
RECONNECT_MS=1000

# watch.sh asks Sentinel this often whether a PING has been unanswered for SILENT_MS. A master
# sends a heartbeat as often, which its replicas have CONFIRM_MS to confirm. If it is cut off, it
# pauses writes before the others can find it gone. The pause outlasts their last look.
# Requires: WATCH_SECONDS * 1000 + CONFIRM_MS + KNOCK_MS + RENEW_MS < BLIP_MS
# Requires: LEASE_MS - RENEW_MS > KNOCK_MS + RETRY_SECONDS * 1000
WATCH_SECONDS=0.2
SILENT_MS=100
CONFIRM_MS=250
RENEW_MS=100
LEASE_MS=500

# A pod is gone if it has been silent for BLIP_MS, and then accepts no connection in KNOCK_MS.
# Sentinel's wait is then QUICK_DOWN_AFTER_MS, which a server that runs must be able to meet.
# Requires: KNOCK_SECONDS * 1000 == KNOCK_MS && 1000 < BLIP_MS + KNOCK_MS
BLIP_MS=850
KNOCK_MS=200
KNOCK_SECONDS=0.2
QUICK_DOWN_AFTER_MS=200

# The shortcut and failover.sh's order must end before an election can begin. For the usual one,
# Redis must have answered within MAX_SILENCE_MS, and the promotion must follow within as much. For
# a quick one, the other pods must have lost this one, so it must have heard from them lately.
# Requires: 2 * MAX_SILENCE_MS <= DOWN_AFTER_MS && 2 * MAX_PEER_SILENCE_MS < BLIP_MS + KNOCK_MS
MAX_SILENCE_MS=$((DOWN_AFTER_MS / 2))
MAX_PEER_SILENCE_MS=500

# Sentinels announce the master to each other every 2 s. One that hears nothing may be out of date.
# Requires: MAX_HELLO_AGE_MS > 2000 && MAX_HELLO_AGE_MS < DOWN_AFTER_MS
MAX_HELLO_AGE_MS=3000

# A new Sentinel counts its own start as a hello, so failover.sh does not trust it yet.
# Requires: WARM_UP_SECONDS * 1000 > MAX_HELLO_AGE_MS
WARM_UP_SECONDS=4

# A restarted master gives Sentinel this long to promote a member that kept running.
# Requires: PROMOTION_SECONDS * 1000 > COOLDOWN_MS + DOWN_AFTER_MS
PROMOTION_SECONDS=$((32 + DOWN_AFTER_MS / 500))

# All waits of stop-redis.sh end this long after its start, plus COPY_SECONDS. Its last steps need
# up to 10 s.
# Requires: STOP_SECONDS + COPY_SECONDS + 6 * REPLY_SECONDS + NOTICE_SECONDS + 2 < GRACE_SECONDS
STOP_SECONDS=45

# A stopping member that its own Service has not led to for this long is being uninstalled.
# Requires: LOST_SERVICE_SECONDS > 3 * REPLY_SECONDS
LOST_SERVICE_SECONDS=4

# The write pause of a master that will not take writes again, and the period of its PINGs.
# Requires: ENDLESS_MS > GRACE_SECONDS * 1000
ENDLESS_MS=86400000
NEVER_SECONDS=2000000

# fence.sh pauses writes for DRAIN_MS. It promotes within DECIDE_MS, and ends Sentinel's suspension
# OVERTIME_MS later. After TILT_MS (by default 2 s) without a tick, Sentinel would rest for 30 s.
# Requires: CATCH_UP_WITHIN_MS < DECIDE_MS && DECIDE_MS + REPLY_SECONDS * 1000 <= DRAIN_MS
# Requires: DECIDE_MS + OVERTIME_MS + 500 < TILT_MS && TILT_MS < DOWN_AFTER_MS
CATCH_UP_WITHIN_MS=1500
DECIDE_MS=2000
OVERTIME_MS=900
DRAIN_MS=3200
TILT_MS=3500

# A master that hangs gets this long to answer its own pod, which then ends it. The leader of the
# election waits for that.
# Requires: FUSE_SECONDS < FUSE_WAIT_SECONDS && FUSE_SECONDS < REPLY_SECONDS
FUSE_SECONDS=0.3
FUSE_WAIT_SECONDS=0.5

# If a promotion is left to Sentinel, the pause outlasts it, and ends before Sentinel tries another.
# Requires: FENCE_MS > FAILOVER_TIMEOUT_MS + INFO_PERIOD_MS && FENCE_MS < 2 * FAILOVER_TIMEOUT_MS
FENCE_MS=$((FAILOVER_TIMEOUT_MS + 2000))

# Clocks are inexact, so status.sh and init.sh treat last writes this close together as a tie.
TIE_SECONDS=2

# --- SPEED. A wrong value here makes an outage longer, or wastes CPU.

# The timeout of each command. Linux repeats a lost connection attempt after up to 1.08 s.
# Requires: 2 * REPLY_SECONDS * 1000 < DOWN_AFTER_MS
REPLY_SECONDS=1.15

# The pause of blocked-clients.sh.
# Requires: BLOCKED_PAUSE_MS > REPLY_SECONDS * 1000
BLOCKED_PAUSE_MS=2000

# The pause between attempts: in a promotion, while clients wait, while a member starts, at rest.
POLL_SECONDS=0.01
RETRY_SECONDS=0.1
BUSY_SECONDS=0.5
IDLE_SECONDS=5
REST_SECONDS=$IDLE_SECONDS # for reload-tls.sh
RECHECK_POLLS=10           # of watch.sh, while a pod is known to be silent

# When Redis starts, its own node knows the pod. Other nodes learn of it about a second later, and
# Linux repeats a connection attempt after 1 and 3 s. renew-links.sh closes the Sentinels' links
# after that. A rollout stops the next pod later still. A drain may not: Sentinel can't choose this
# member until it has reconnected, within 0.1 s.
RENEW_LINKS_SECONDS=5

# Sentinels that stand for election at the same moment can all lose, so each waits a bit longer.
STAGGER_MS=200

# Sentinel waits this long for votes, plus up to a second. Its default is 10 s.
ELECTION_MS=400

# A Sentinel whose election has failed gets this failover-timeout until its next vote, and so tries
# again at once. It does so MAX_RETRIES times, or for as long as the master's pod is gone.
QUICK_TIMEOUT_MS=250
MAX_RETRIES=3

# What made a master hang often follows its clients to the next, whose successor has no replica yet.
# So for this long after such a failover, Sentinel waits for a master that hangs.
COOLDOWN_MS=$((DOWN_AFTER_MS + 16000))

# A stopping master that reaches no other pod for this long has been deleted by force. Its hook
# then has about 0.7 s in all.
LOST_NETWORK_SECONDS=0.4

# A stopping master keeps serving this long if its successor would have too few replicas.
# Requires: SPARE_REPLICA_SECONDS * 3 <= STOP_SECONDS
SPARE_REPLICA_SECONDS=15

# The shortcut waits this long for a replica that is just behind.
# Requires: CATCH_UP_MS + REPLY_SECONDS * 1000 < MAX_SILENCE_MS
CATCH_UP_MS=450

# See refresh_sentinel.
# Requires: REFRESH_SECONDS * 1000 >= REFRESH_PERIOD_MS + 100
REFRESH_PERIOD_MS=50
REFRESH_SECONDS=0.15

# A new master gets this long for its replicas to join, before clients are sent to it.
# Requires: JOIN_MS < REPLY_SECONDS * 1000
JOIN_MS=500

# A new master is announced again for this long, while Sentinels are suspended or restart.
ANNOUNCE_SECONDS=3

# After Redis has exited, Sentinel stays up this long for an ordered failover to end.
FAILOVER_END_SECONDS=3
