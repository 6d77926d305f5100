apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: redis-sentinel
    app.kubernetes.io/version: 8.2.11
  name: redis-config-45fc21ba
data:
  README: |
    Made by cdk8s-redis-ha: use it to change settings, back up and restore. The scripts start and stop the servers. Sentinel chooses the master, if 2 of the 3 pods run. When the master has ended, its pod asks Sentinel for the next one.
    Clients ask Sentinel, at redis:26379, for the master called redis, and write to the address that it names. The master refuses writes unless a replica is connected. The password is redis-password in the Secret redis: no pod starts without it.

    first boot        The first member becomes the master when all members are there and none has data. The others copy from it.
    pod stops         A replica: writes go on. The master: writes pause for about a second, and none is lost. It ends when the replicas in sync have everything, and Sentinel promotes one.
                      If they lag, writes pause for up to 15 seconds, and what the promoted one lacks then is lost. If none can be promoted, redis may be down until this pod is back.
    redis crashes     If it was the master, Sentinel promotes a replica, most often within two seconds. Writes that this one did not have yet are lost. The crashed one comes back as a replica, or as master if none could be promoted.
    node is lost      After about 6 seconds Sentinel replaces its master, with the losses of a crash; so too after a deletion by force, or a hang (Kubernetes restarts a server that stays silent). A master that is cut off refuses writes within 5 seconds, and loses those that it took meanwhile; one that wakes up can lose some seconds of writes too. The pod waits until the node is back or deleted.
    disk is full      Sentinel replaces such a master as one that hangs, and such a replica crashes. Writes need 2 members with room. Enlarge the claims, if their StorageClass allows it, and writes go on. Then send each member BGREWRITEAOF: its file can have a gap.
    disk is lost      In one command, delete the claim data-redis-N and the pod, and the node if it is gone for good. The new member copies the master, so no more is lost than in a crash. Keep the other pods running: else one with older data can become master by itself. If all disks are lost, redis starts empty.
    all pods restart  The sentinels remember the last master. Unless its data is missing or looks half copied, it starts when all are there, or after 40 seconds when more than half are. With appendfsync everysec, a power cut can cost the last two seconds of writes.
    master is lost    If all replicas restarted and the last master stays away or cannot start, redis is down until you choose a copy. It overwrites all others, a master that returns later too: to keep one, copy its disk first. More than half of the pods must run.
                      Of the members with keys (DBSIZE), take the one that got data last, by a write or a copy: its log has the newest "last write". If none has this line, all may be incomplete: take the largest. To make it master within half a minute, run in its pod: sh /etc/redis/cli.sh CONFIG SET replica-priority 100
    bad change        The pod with the highest number gets a new image or ConfigMap first, and the others wait until it is ready: delete neither them nor their ConfigMap. Apply the old YAML to undo it. An older redis may not read the data of a newer one: replace that pod's disk too, or restore a backup if all pods got it.
    new password      1. Add the new one to the Secret as redis-password-other. 2. Exchange it with redis-password. 3. Move the clients, and delete the old one. After each step: kubectl rollout restart statefulset/redis, and wait for its end. If it was simply overwritten, delete all pods at once.
  cli.sh: |
    #!/bin/sh
    # For people: redis-cli, logged in. For example: kubectl exec redis-0 -- sh /etc/redis/cli.sh INFO replication
    # With -p 26379 it asks Sentinel.
    . /etc/redis/library.sh
    exec "$CLI" $CLI_OPTIONS "$@"
  init.sh: |
    #!/bin/sh
    # Starts redis: as a replica of the master that the sentinels name, or as that master.
    . /etc/redis/library.sh
    cd /data || exit 1   # redis writes its files into this folder
    lock_folder          # redis holds this lock until it ends
    rm -f temp-*         # files that redis was writing when it was killed

    # After a crash, Sentinel could promote this member by what it read of the previous run. It reads again when that is a second old.
    if [ -e /run/redis/started ]; then sleep 1; fi

    # redis loads DATA_FILES. They may lack data if OTHER_FILES are newer: a copy of the master was cut short, or `appendonly` was changed. A last BGSAVE looks the same.
    complete=no newest=''
    for file in appendonlydir/*.incr.aof dump.rdb; do
      if [ -f "$file" ] && { [ -z "$newest" ] || [ "$file" -nt "$newest" ]; }; then newest=$file; fi
    done
    case $newest in
      "$DATA_FILES"*)
        complete=yes
        # For a person who has to choose a copy. A repair by redis changes the time of the file, so `last-write` keeps it until ready.sh deletes that.
        if [ ! -e last-write ]; then touch -r "$newest" last-write; fi
        log "last write on this volume: $(date -u -r last-write +%FT%TZ)"
        ;;
    esac

    # may_lead: the sentinels name this member as master. May it start with the data on its disk?
    may_lead() {
      others_wait=yes others_have_data=no   # waiting: they run, and none can be promoted
      for member in $OTHERS; do
        info=$(ask_redis "$member" INFO)
        case $info in *slave_priority:0*) ;; *) others_wait=no ;; esac   # 0: Sentinel can't promote it
        case $info in *:keys=* | *loading:1*) others_have_data=yes ;; esac
      done
      if [ $complete = yes ]; then
        # After a power cut, a member that kept running has newer data. Sentinel gets 40 seconds to promote it.
        [ $others_wait = yes ] || [ $(($(date +%s) - named_at)) -gt 40 ]
      else
        # The first boot
        [ $others_wait = yes ] && [ $others_have_data = no ] && [ -z "$newest" ]
      fi
    }

    log 'asking the sentinels who is master'
    named='' named_at=$(date +%s) told=no
    while :; do
      MASTER=$(find_master)
      if [ "$MASTER" != "$named" ]; then
        log "they name ${MASTER:-no master}"
        named=$MASTER named_at=$(date +%s) told=no
      fi
      if [ -n "$MASTER" ] && { [ "$MASTER" != "$SELF" ] || may_lead; }; then break; fi
      if [ $told = no ] && [ $(($(date +%s) - named_at)) -gt 45 ]; then
        told=yes
        if [ -z "$MASTER" ]; then log 'the sentinels do not agree on a master. They say:' $(for member in $MEMBERS; do ask_master "$member"; done)
        elif [ $others_have_data = yes ]; then log 'others have data, and that of this member is missing or incomplete: /etc/redis/README says how to choose another master'
        elif [ -n "$newest" ]; then log "its data is in $newest: change appendonly back"
        else log 'it has no data, and the first boot needs all members'; fi
      fi
      sleep 0.5
    done

    if [ "$MASTER" = "$SELF" ]; then role=master; else role=replica; fi
    log "starting redis with $role.conf"
    {
      users redis
      fill_template /etc/redis/redis.conf "/etc/redis/$role.conf"
      setting masterauth "$REDISCLI_AUTH"
    } > /run/redis/redis.conf
    rm -f /run/redis/fixed-priority; touch /run/redis/started   # for ready.sh and the next start
    exec "$SERVER" /run/redis/redis.conf
  library.sh: |
    # Functions and variables for the other scripts. The pod sets POD_NAME, and MEMBERS: the addresses of the members' Services, in the order of the pods.
    . /etc/redis/release.env
    umask 077
    trap exit TERM   # without this, the first process of a container ignores SIGTERM
    log() { echo "$(date -u +%FT%TZ) $POD_NAME: $*" >&2; }
    case $MEMBERS in *'$('*) log "Kubernetes does not know these Services yet, or something has set enableServiceLinks to false: $MEMBERS"; sleep 1; exit 1 ;; esac

    # redis and Sentinel keep the passwords that their pod started with. A probe may look for them while they are copied, so `mv` comes last.
    if [ -d /run/secrets/redis ] && [ ! -d /run/redis/passwords ]; then
      mkdir "/run/redis/$$"; cp /run/secrets/redis/* "/run/redis/$$"; mv "/run/redis/$$" /run/redis/passwords
    fi
    if [ -d /run/redis/passwords ]; then IFS= read -r REDISCLI_AUTH < /run/redis/passwords/default; export REDISCLI_AUTH; fi   # redis-cli logs in with it

    COUNT=0 OTHERS=''
    for member in $MEMBERS; do
      if [ "$COUNT" = "${POD_NAME##*-}" ]; then SELF=$member; else OTHERS="$OTHERS $member"; fi
      COUNT=$((COUNT + 1))
    done

    # lock_folder: waits until no other container runs in this folder. After a forced deletion, the old pod may still use the volume.
    lock_folder() {
      if ! error=$(touch lock 2>&1); then log "user $(id -u) can't write to the volume: $error"; sleep 5; exit 1; fi
      exec 9>> lock
      if error=$(flock -n 9 2>&1); then return; fi
      log "waiting for the end of another pod that uses this volume${error:+, or for a volume with locks: $error}"
      until flock -n 9; do sleep 0.5; done
    }

    # ask_redis ADDRESS COMMAND..., ask_sentinel ADDRESS COMMAND...: the answer, or an error text, or nothing after a second
    ask_redis() { ask 6379 "$@"; }
    ask_sentinel() { ask 26379 "$@"; }
    ask() {
      port=$1 address=$2; shift 2
      timeout 1 "$CLI" $CLI_OPTIONS -h "$address" -p "$port" "$@" 2>&1
    }

    # ask_master ADDRESS: the address that this sentinel names, or why it does not answer
    ask_master() { ask_sentinel "$1" SENTINEL GET-MASTER-ADDR-BY-NAME "$MASTER_NAME" | head -n 1; }

    # find_master: the address that more than half of all sentinels name as master. Prints nothing if there is none, or if any sentinel names another member.
    find_master() {
      answers=$(for member in $MEMBERS; do ask_master "$member" & done; wait)
      set -- $(echo "$answers" | grep -xF "$(echo "$MEMBERS" | tr ' ' '\n')" | sort | uniq -c)   # how often, and which address
      if [ $# = 2 ] && [ "$1" -gt $((COUNT / 2)) ]; then echo "$2"; fi
    }

    # --- for the configuration files ---
    fill_template() {
      down_after=$((DOWN_AFTER + 200 * ${POD_NAME##*-}))   # different for each: two sentinels that stand for election at the same time may both lose
      sed "s/@SELF@/$SELF/; s/@MASTER@/$MASTER/; s/@DOWN_AFTER@/$down_after/" "$@"
    }

    # setting NAME VALUE: a line of a conf file, with quotes around the value
    setting() { printf '%s "%s"\n' "$1" "$(printf '%s' "$2" | sed 's/["\\]/\\&/g')"; }

    # users redis|sentinel: who may log in there, with the hashes of the passwords
    users() {
      while read -r server user rules; do
        if [ "$server" != "$1" ]; then continue; fi
        hashes=''
        for file in "/run/redis/passwords/$user" "/run/redis/passwords/$user.other"; do
          # The text in a Secret may end with a line break, which some clients send too.
          if [ -s "$file" ]; then hashes="$hashes #$(hash < "$file") #$(printf '%s' "$(head -n 1 "$file")" | hash)"; fi
        done
        echo "user $user on$hashes $rules"
      done < /etc/redis/users.acl
    }
    hash() { sha256sum | cut -c 1-64; }
  master.conf: |
    # 0: Sentinel does not promote this member when it comes back as a replica. ready.sh sets 100 once it is in sync.
    replica-priority 0
  pre-stop-redis.sh: |
    #!/bin/sh
    # Runs in the container of redis before SIGTERM.
    . /etc/redis/library.sh

    touch /run/redis/fixed-priority /run/redis/started   # for ready.sh: no other priority, and no new certificate
    sh /etc/redis/ready.sh > /dev/null                   # deletes the file of a BGSAVE, if there is one

    # A member that stops must not be promoted. Within a second, all sentinels read its new priority.
    ask_redis 127.0.0.1 CONFIG SET replica-priority 0 > /dev/null
    sleep 1.2
    if [ "$(ask_redis 127.0.0.1 ROLE | head -n 1)" != master ]; then exit; fi

    # in_sync [ADDRESS]: whether this replica, or any, gets each write, according to `connected`
    in_sync() { case $connected in *"${1:+ip=$1,port=6379,}state=online,offset="[1-9]*) true ;; *) false ;; esac; }

    # While all replicas get a copy of the whole data, a failover would lose writes. Wait until one of them has loaded it, for half a minute at most.
    tries=0
    while [ $tries -lt 60 ]; do
      connected=$(ask_redis 127.0.0.1 INFO replication)
      case $connected in *state=*) in_sync && break ;; *) break ;; esac
      sleep 0.5; tries=$((tries + 1))
    done

    # If a replica is in sync, Sentinel must not promote another one, which has old data.
    for replica in $OTHERS; do
      if in_sync && ! in_sync "$replica"; then ask_redis "$replica" CONFIG SET replica-priority 0 > /dev/null; fi
    done

    ask_redis 127.0.0.1 CONFIG SET hz 100 > /dev/null   # redis will see SIGTERM within 10 ms, not 100
    # Once a second, Sentinel reads who is master now. This moves its next look to just after the promotion, which takes half a second.
    ask_sentinel 127.0.0.1 SENTINEL DEBUG info-period 10 ping-period 400 > /dev/null
    sleep 0.2
    ask_sentinel 127.0.0.1 SENTINEL DEBUG info-period 1000 > /dev/null
    sleep 0.4

    # The rest saves time. After SIGTERM alone, redis waits up to a second for the next report of its replicas, and up to ten for one that is not in sync.
    # Asked directly, those in sync tell at once how much they have: ROLE has the offset of a master in line 2, that of a replica in line 5.
    ask_redis 127.0.0.1 CLIENT PAUSE 60000 WRITE > /dev/null
    offset=$(ask_redis 127.0.0.1 ROLE | sed -n 2p)
    tries=0 connected=$(ask_redis 127.0.0.1 INFO replication)
    case $connected in *connected_slaves:0*) ;; *) in_sync || exit 0 ;; esac
    for replica in $OTHERS; do
      in_sync "$replica" || continue
      until [ "$(ask_redis "$replica" ROLE | sed -n 5p)" -ge "$offset" ]; do
        tries=$((tries + 1))
        if [ $tries = 5 ]; then exit; fi
      done
    done
    ask_redis 127.0.0.1 CONFIG SET shutdown-timeout 0 > /dev/null   # Those in sync have everything. SIGTERM follows, and redis ends without waiting for them again.
  pre-stop-sentinel.sh: |
    #!/bin/sh
    # Runs in the container of Sentinel before SIGTERM. If redis was the master, this Sentinel leads the failover (sentinel.sh). So it stays until
    # the sentinels name the new master, or for three seconds after the end of redis.
    . /etc/redis/library.sh
    flock /data/lock true   # waits until redis has ended

    # When all pods stop, all replicas have priority 0, and there is no failover to wait for.
    if [ "$(ask_sentinel 127.0.0.1 SENTINEL REPLICAS "$MASTER_NAME" | sed -n '/^slave-priority$/ { n; p; }' | sort -u)" = 0 ]; then exit; fi

    end=$(($(date +%s) + 3))
    while [ "$(date +%s)" -le $end ]; do
      case $(find_master) in '' | "$SELF") sleep 0.1 ;; *) exit ;; esac
    done
  ready.sh: |
    #!/bin/sh
    # The startup probe and the readiness probe of redis.
    . /etc/redis/library.sh

    # With TLS: redis reads a renewed certificate at once, Sentinel when it starts again.
    if [ /run/tls/tls.crt -nt /run/redis/started ] &&
      [ "$(ask_redis 127.0.0.1 CONFIG SET tls-ca-cert-file /run/tls/ca.crt tls-cert-file /run/tls/tls.crt tls-key-file /run/tls/tls.key)" = OK ]; then
      touch /run/redis/started
      ask_sentinel 127.0.0.1 SHUTDOWN > /dev/null
    fi

    info=$(ask_redis 127.0.0.1 INFO)
    case $info in
      *loading:1*) echo 'loading its data'; exit 1 ;;
      *role:master*) priority=0 ;;
      *link_status:up*) priority=100 ;;
      *) echo 'not in sync with the master; if that one is lost, see /etc/redis/README'; exit 1 ;;
    esac

    case $info in
      *aof_rewrite_in_progress:0*aof_rewrite_scheduled:0*role:slave*)
        # All data is in DATA_FILES. OTHER_FILES are not needed: the copy that the master has sent, the file of a BGSAVE, or the data before a change of `appendonly`.
        if [ -e "/data/$OTHER_FILES" ]; then rm -rf "/data/$OTHER_FILES"; fi
        ;;
      *role:slave*slave_priority:0*) echo 'writing its copy to the disk'; exit 1 ;;
    esac

    # After BGSAVE on an idle master, dump.rdb is newer than the append-only file. init.sh would take it for a copy of the master that was not complete.
    case $OTHER_FILES$info in dump.rdb*aof_enabled:1*aof_rewrite_in_progress:0*aof_rewrite_scheduled:0*role:master*) rm -f /data/dump.rdb ;; esac

    # A replica can be promoted from now on. A master gets priority 0, because it may come back as a replica with old data.
    case $info in *role:master* | *slave_priority:0*) if [ ! -e /run/redis/fixed-priority ]; then ask_redis 127.0.0.1 CONFIG SET replica-priority $priority > /dev/null; fi ;; esac
    if [ -e /data/last-write ]; then rm -f /data/last-write; fi   # of init.sh

    # For Valkey 9.1: a sentinel that heard from another one that the old master was down (master_down) believes it for ever. Cut off later, it would replace a
    # healthy master. RESET makes it learn all replicas again from the master, and so has to wait until the failover is over and the old master is one of them.
    case $info in *valkey_version:*) ;; *) exit 0 ;; esac
    case $(ask_sentinel 127.0.0.1 SENTINEL SENTINELS "$MASTER_NAME") in
      *master_down*)
        case $(ask_sentinel 127.0.0.1 SENTINEL MASTER "$MASTER_NAME"; ask_sentinel 127.0.0.1 SENTINEL REPLICAS "$MASTER_NAME") in
          *s_down* | *master-link-status?err* | *failover_in_progress*) ;;
          *) ask_sentinel 127.0.0.1 SENTINEL RESET "$MASTER_NAME" > /dev/null ;;
        esac
        ;;
    esac
  redis.conf: |
    # What every member has in common. master.conf adds what a master starts with, replica.conf what a replica starts with.
    port 6379
    protected-mode no
    replica-announce-ip @SELF@
    tcp-keepalive 60

    # Derived from the memory limit of the container: the rest is for buffers, and for changes while a file is written. A master that has reached it refuses
    # writes, unless the policy lets it delete keys.
    maxmemory 535mb
    maxmemory-policy noeviction

    # The append-only file has each write, and is flushed to the disk every second. The volume has room for the old file and the next one.
    appendonly yes
    appendfsync everysec
    save ""
    auto-aof-rewrite-percentage 50
    auto-aof-rewrite-min-size 64mb

    # A master refuses writes unless this many replicas have answered in the last seconds: it may be cut off, and another one may be elected.
    min-replicas-to-write 1
    min-replicas-max-lag 3

    # A replica whose connection was broken for a short while gets only what it missed. A replica that starts gets a full copy, without delay.
    repl-backlog-size 32mb
    client-output-buffer-limit replica 256mb 128mb 60
    repl-diskless-sync-delay 0
    repl-timeout 15
    repl-ping-replica-period 5

    # With `yes`, a copy comes on a second connection, which Sentinel takes for one more replica.
    repl-rdb-channel no

    # Large keys are freed in the background. Else redis may not answer for seconds, and Sentinel takes that for a crash.
    lazyfree-lazy-eviction yes
    lazyfree-lazy-expire yes
    lazyfree-lazy-server-del yes
    lazyfree-lazy-user-del yes
    lazyfree-lazy-user-flush yes
    replica-lazy-flush yes

    # SIGTERM ends redis even while it writes its first append-only file.
    shutdown-on-sigterm force
  release.env: |
    MASTER_NAME=redis
    SERVER=redis-server
    CLI=redis-cli
    CLI_OPTIONS=''
    DATA_FILES=appendonlydir
    OTHER_FILES=dump.rdb   # DATA_FILES with the other setting of appendonly
    DOWN_AFTER=4000   # milliseconds
  replica.conf: |
    replicaof @MASTER@ 6379

    # 0: Sentinel does not promote this replica. ready.sh sets 100 once it is in sync.
    replica-priority 0
  sentinel.conf: |
    # What every sentinel starts with. It adds what it learns to its own copy of this file, on the volume.
    port 26379
    protected-mode no
    sentinel announce-ip @SELF@
    sentinel announce-port 26379

    sentinel monitor redis @MASTER@ 6379 2
    sentinel down-after-milliseconds redis @DOWN_AFTER@
    sentinel failover-timeout redis 5000
  sentinel.sh: |
    #!/bin/sh
    # Starts Sentinel, which elects the master.
    . /etc/redis/library.sh
    mkdir -p /data/sentinel; cd /data/sentinel || exit 1
    lock_folder

    if [ -e sentinel.conf ]; then
      # The master of the last run. Services that were deleted and created again have new addresses. The line `# members` has the old ones, in the order of MEMBERS,
      # so the position of the old address leads to the new one.
      old_address=$(awk '$2 == "monitor" { print $4 }' sentinel.conf)
      position=$(sed -n 's/^# members //p' sentinel.conf | tr ' ' '\n' | grep -nxF "$old_address" | cut -d : -f 1)
      if [ -n "$position" ]; then MASTER=$(echo "$MEMBERS" | cut -d ' ' -f "$position"); fi
    fi
    if [ -z "$MASTER" ]; then MASTER=$(find_master); fi
    if [ -z "$MASTER" ]; then MASTER=${MEMBERS%% *}; fi   # nobody knows a master: the first member

    # sentinel_id ADDRESS: the same after each start. With a new id, a sentinel could take a late message of its previous run for one more voter.
    sentinel_id() { echo "$1" | hash | cut -c 1-40; }

    {
      users sentinel
      fill_template /etc/redis/sentinel.conf
      if [ -n "$REDISCLI_AUTH" ]; then setting "sentinel auth-pass $MASTER_NAME" "$REDISCLI_AUTH"; setting 'sentinel sentinel-pass' "$REDISCLI_AUTH"; fi
      # All members are known from the start.
      echo "sentinel myid $(sentinel_id "$SELF")"
      for member in $OTHERS; do echo "sentinel known-sentinel $MASTER_NAME $member 26379 $(sentinel_id "$member")"; done
      for member in $MEMBERS; do if [ "$member" != "$MASTER" ]; then echo "sentinel known-replica $MASTER_NAME $member 6379"; fi; done
      # Each election has a number, the epoch. Where sentinels disagree, the newest election wins.
      if [ -e sentinel.conf ]; then grep -e current-epoch -e "-epoch $MASTER_NAME " sentinel.conf; fi
      echo "# members $MEMBERS"
    } > /run/redis/sentinel.conf
    file=/data/sentinel/sentinel.conf
    if ! { cp /run/redis/sentinel.conf new && mv new "$file"; }; then file=/run/redis/sentinel.conf; fi   # the volume is full

    # When redis in this pod ends, planned or not, and was the master, Sentinel promotes a replica at once. By itself it would wait for DOWN_AFTER, at least four
    # seconds. It is not asked if the last answer of redis is older than 1.5 seconds: another sentinel may start a failover too, and two at once could make two
    # masters. In its first four seconds it is not asked either: it may not know the last election yet.
    while sleep 4; do
      # By itself, Sentinel reads the state of each redis (INFO) every ten seconds. Reading it every second, it knows better which replica has most.
      ask_sentinel 127.0.0.1 SENTINEL DEBUG info-period 1000 > /dev/null
      flock /data/lock true   # waits until redis has ended
      last_answer=$(ask_sentinel 127.0.0.1 SENTINEL MASTER "$MASTER_NAME" | grep -A 1 -x last-ok-ping-reply | tail -n 1)   # milliseconds
      if [ "${last_answer:-9999}" -lt 1500 ] && [ "$(find_master)" = "$SELF" ]; then log "failover: $(ask_sentinel 127.0.0.1 SENTINEL FAILOVER "$MASTER_NAME")"; fi
    done &

    log "starting Sentinel; the master is $MASTER"
    exec "$SERVER" "$file" --sentinel
  users.acl: |
    # Server, user, rights. Members and clients log in as default.
    redis    default ~* &* +@all
    sentinel default ~* &* +@all
immutable: true
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: redis-sentinel
    app.kubernetes.io/version: 8.2.11
  name: redis-headless
spec:
  clusterIP: None
  ports:
    - appProtocol: tcp
      name: tcp-redis
      port: 6379
      protocol: TCP
      targetPort: tcp-redis
    - appProtocol: tcp
      name: tcp-sentinel
      port: 26379
      protocol: TCP
      targetPort: tcp-sentinel
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: redis-sentinel
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: redis-sentinel
    app.kubernetes.io/version: 8.2.11
  name: redis-0
spec:
  ports:
    - appProtocol: tcp
      name: tcp-redis
      port: 6379
      protocol: TCP
      targetPort: tcp-redis
    - appProtocol: tcp
      name: tcp-sentinel
      port: 26379
      protocol: TCP
      targetPort: tcp-sentinel
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: redis-sentinel
    statefulset.kubernetes.io/pod-name: redis-0
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: redis-sentinel
    app.kubernetes.io/version: 8.2.11
  name: redis-1
spec:
  ports:
    - appProtocol: tcp
      name: tcp-redis
      port: 6379
      protocol: TCP
      targetPort: tcp-redis
    - appProtocol: tcp
      name: tcp-sentinel
      port: 26379
      protocol: TCP
      targetPort: tcp-sentinel
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: redis-sentinel
    statefulset.kubernetes.io/pod-name: redis-1
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: redis-sentinel
    app.kubernetes.io/version: 8.2.11
  name: redis-2
spec:
  ports:
    - appProtocol: tcp
      name: tcp-redis
      port: 6379
      protocol: TCP
      targetPort: tcp-redis
    - appProtocol: tcp
      name: tcp-sentinel
      port: 26379
      protocol: TCP
      targetPort: tcp-sentinel
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: redis-sentinel
    statefulset.kubernetes.io/pod-name: redis-2
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: redis-sentinel
    app.kubernetes.io/version: 8.2.11
  name: redis
spec:
  ports:
    - appProtocol: tcp
      name: tcp-redis
      port: 6379
      protocol: TCP
      targetPort: tcp-redis
    - appProtocol: tcp
      name: tcp-sentinel
      port: 26379
      protocol: TCP
      targetPort: tcp-sentinel
  selector:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: redis-sentinel
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: redis-sentinel
    app.kubernetes.io/version: 8.2.11
    redis-sentinel/metrics-of: redis
  name: redis-metrics
spec:
  ports:
    - appProtocol: http
      name: http-metrics
      port: 9121
      protocol: TCP
      targetPort: http-metrics
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: redis-sentinel
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: redis-sentinel
    app.kubernetes.io/version: 8.2.11
  name: redis
spec:
  egress:
    - ports:
        - port: 6379
          protocol: TCP
        - port: 26379
          protocol: TCP
      to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/component: database
              app.kubernetes.io/instance: redis
              app.kubernetes.io/name: redis
              app.kubernetes.io/part-of: redis-sentinel
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/component: database
              app.kubernetes.io/instance: redis
              app.kubernetes.io/name: redis
              app.kubernetes.io/part-of: redis-sentinel
      ports:
        - port: 6379
          protocol: TCP
        - port: 26379
          protocol: TCP
    - from:
        - podSelector: {}
      ports:
        - port: 6379
          protocol: TCP
        - port: 26379
          protocol: TCP
    - from:
        - namespaceSelector: {}
          podSelector:
            matchLabels:
              app.kubernetes.io/name: prometheus
      ports:
        - port: 9121
          protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/component: database
      app.kubernetes.io/instance: redis
      app.kubernetes.io/name: redis
      app.kubernetes.io/part-of: redis-sentinel
  policyTypes:
    - Ingress
    - Egress
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: redis-sentinel
    app.kubernetes.io/version: 8.2.11
  name: redis
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: database
      app.kubernetes.io/instance: redis
      app.kubernetes.io/name: redis
      app.kubernetes.io/part-of: redis-sentinel
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: redis-sentinel
    app.kubernetes.io/version: 8.2.11
  name: redis
spec:
  minReadySeconds: 10
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  podManagementPolicy: Parallel
  replicas: 3
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: database
      app.kubernetes.io/instance: redis
      app.kubernetes.io/name: redis
      app.kubernetes.io/part-of: redis-sentinel
  serviceName: redis-headless
  template:
    metadata:
      annotations:
        kubectl.kubernetes.io/default-container: redis
      labels:
        app.kubernetes.io/component: database
        app.kubernetes.io/instance: redis
        app.kubernetes.io/name: redis
        app.kubernetes.io/part-of: redis-sentinel
        app.kubernetes.io/version: 8.2.11
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app.kubernetes.io/component: database
                  app.kubernetes.io/instance: redis
                  app.kubernetes.io/name: redis
                  app.kubernetes.io/part-of: redis-sentinel
              topologyKey: kubernetes.io/hostname
      automountServiceAccountToken: false
      containers:
        - command:
            - sh
            - /etc/redis/init.sh
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: metadata.name
            - name: MEMBERS
              value: $(REDIS_0_SERVICE_HOST) $(REDIS_1_SERVICE_HOST) $(REDIS_2_SERVICE_HOST)
          image: docker.io/library/redis:8.2.11
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - /etc/redis/pre-stop-redis.sh
          livenessProbe:
            exec:
              command:
                - redis-cli
                - -p
                - "6379"
                - PING
            failureThreshold: 3
            periodSeconds: 30
            timeoutSeconds: 5
          name: redis
          ports:
            - containerPort: 6379
              name: tcp-redis
          readinessProbe:
            exec:
              command:
                - sh
                - /etc/redis/ready.sh
            failureThreshold: 2
            periodSeconds: 20
            timeoutSeconds: 5
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 100m
              memory: 1Gi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          startupProbe:
            exec:
              command:
                - sh
                - /etc/redis/ready.sh
            failureThreshold: 86400
            periodSeconds: 1
            timeoutSeconds: 5
          volumeMounts:
            - mountPath: /etc/redis
              name: config
              readOnly: true
            - mountPath: /data
              name: data
            - mountPath: /run/redis
              name: run
              subPath: redis
            - mountPath: /run/secrets/redis
              name: auth
              readOnly: true
        - command:
            - sh
            - /etc/redis/sentinel.sh
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: metadata.name
            - name: MEMBERS
              value: $(REDIS_0_SERVICE_HOST) $(REDIS_1_SERVICE_HOST) $(REDIS_2_SERVICE_HOST)
          image: docker.io/library/redis:8.2.11
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - /etc/redis/pre-stop-sentinel.sh
          livenessProbe:
            exec:
              command:
                - redis-cli
                - -p
                - "26379"
                - PING
            failureThreshold: 3
            periodSeconds: 30
            terminationGracePeriodSeconds: 5
            timeoutSeconds: 5
          name: sentinel
          ports:
            - containerPort: 26379
              name: tcp-sentinel
          resources:
            limits:
              memory: 128Mi
            requests:
              cpu: 100m
              memory: 32Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          volumeMounts:
            - mountPath: /etc/redis
              name: config
              readOnly: true
            - mountPath: /data
              name: data
            - mountPath: /run/redis
              name: run
              subPath: sentinel
            - mountPath: /run/secrets/redis
              name: auth
              readOnly: true
        - env:
            - name: REDIS_ADDR
              value: redis://127.0.0.1:6379
            - name: REDIS_EXPORTER_WEB_LISTEN_ADDRESS
              value: :9121
            - name: REDIS_EXPORTER_DISABLE_SCRAPE_ENDPOINT
              value: "true"
            - name: GOGC
              value: "20"
            - name: GOMAXPROCS
              value: "1"
            - name: REDIS_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: redis-password
                  name: redis
            - name: REDIS_EXPORTER_CONFIG_COMMAND
              value: "-"
          image: docker.io/oliver006/redis_exporter:v1.86.0
          livenessProbe:
            failureThreshold: 3
            httpGet:
              path: /health
              port: http-metrics
            periodSeconds: 30
            timeoutSeconds: 5
          name: exporter
          ports:
            - containerPort: 9121
              name: http-metrics
          resources:
            limits:
              memory: 64Mi
            requests:
              cpu: 10m
              memory: 16Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
      enableServiceLinks: true
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 60
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: database
              app.kubernetes.io/instance: redis
              app.kubernetes.io/name: redis
              app.kubernetes.io/part-of: redis-sentinel
          maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - configMap:
            name: redis-config-45fc21ba
          name: config
        - emptyDir:
            medium: Memory
            sizeLimit: 1Mi
          name: run
        - name: auth
          projected:
            defaultMode: 288
            sources:
              - secret:
                  items:
                    - key: redis-password
                      path: default
                  name: redis
              - secret:
                  items:
                    - key: redis-password-other
                      path: default.other
                  name: redis
                  optional: true
  updateStrategy:
    type: RollingUpdate
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 8Gi
        volumeMode: Filesystem
