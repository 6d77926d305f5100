# shellcheck shell=sh
# The shell functions that the printed steps and the script of `diff --script` call. Each gets only
# those that it needs (commands.ts), and defines `kube`: kubectl with the release's namespace.
# People also paste them into zsh, so they split no variable into words, and quote no `!`.

# fail TEXT
fail() {
  printf 'error: %s\n' "$1" >&2
  exit 1
}

# field OBJECT JSONPATH: empty if the object does not exist.
field() {
  kube get "$1" --ignore-not-found -o "jsonpath=$2"
}

# wait_until TEXT COMMAND...: tries for about 15 minutes.
wait_until() {
  awaited=$1
  shift
  printf 'Waiting until %s\n' "$awaited"
  deadline=$(($(date +%s) + 900))
  until "$@"; do
    [ "$(date +%s)" -lt "$deadline" ] || fail "gave up waiting until $awaited"
    sleep 2
  done
}

# create_missing OBJECT JSON: never changes an object that exists.
create_missing() {
  uid=$(field "$1" '{.metadata.uid}') || exit
  [ -n "$uid" ] || printf %s "$2" | kube create -f -
}

# ask_server POD COMMAND...
ask_server() {
  server=$1
  shift
  kube exec "$server" -c redis -- sh /etc/redis/cli.sh -e "$@"
}

# is_master POD
is_master() {
  role=$(ask_server "$1" ROLE) || fail "$1 does not answer"
  case $role in
    master*) return 0 ;;
    slave*) return 1 ;;
    *) fail "$1 does not tell its role" ;;
  esac
}

# read_revision STATEFULSET: sets `revision`, once the controller has seen the latest spec.
read_revision() {
  generation=$(field "statefulset/$1" '{.metadata.generation}') || return
  revision=$(field "statefulset/$1" '{.status.observedGeneration}/{.status.updateRevision}')
  [ "${revision%/*}" = "$generation" ] || return
  revision=${revision#*/}
}

# are_settled POD...: whether they are ready, and no rollout is about to replace one. It asks the
# pods, because the counts of a StatefulSet stay as they are while its controller is away.
# That controller replaces no pod on an emptyDir for a move, and may create none after such a pod.
are_settled() {
  read_revision "${1%-*}" || return
  ready='{.metadata.deletionTimestamp}{.status.conditions[?(@.type=="Ready")].status}'
  version='{.metadata.labels.controller-revision-hash}{.spec.volumes[?(@.name=="data")].emptyDir}'
  is_blocked=no
  missing=0
  for member in "$@"; do
    state=$(field "pod/$member" "$ready/$version") || return
    case $is_blocked/$state in
      */True/"$revision" | */True/"$revision{"*) ;;
      */True/*'{'*) is_blocked=yes ;;
      yes/) missing=$((missing + 1)) ;;
      *) return 1 ;;
    esac
  done
  [ $((2 * missing)) -lt $# ]
}

# hand_over MASTER POD...: a master whose pod stops lets a replica take over first.
hand_over() {
  kube delete pod "$1"
  shift
  wait_until 'all members are ready' are_settled "$@"
}

# make_master POD OTHER_POD...
make_master() {
  ! is_master "$1" || return 0
  wait_until 'all members are ready' are_settled "$@"
  priority=$(ask_server "$1" CONFIG GET replica-priority)
  ask_server "$1" CONFIG SET replica-priority 1
  for pod in "$@"; do
    is_master "$pod" || continue
    hand_over "$pod" "$@"
    break
  done
  ask_server "$1" CONFIG SET replica-priority "$(echo "$priority" | tail -n 1)"
  is_master "$1" || fail "$1 did not become the master"
}

# is_on_empty_dir POD
is_on_empty_dir() {
  volume=$(field "pod/$1" '{.spec.volumes[?(@.name=="data")].emptyDir}') || exit
  [ -n "$volume" ]
}

# list_default_classes: Kubernetes takes the newest, which is the last.
list_default_classes() {
  annotation='metadata.annotations.storageclass\.kubernetes\.io/is-default-class'
  kube get storageclasses --sort-by=.metadata.creationTimestamp \
    -o "jsonpath={.items[?(@.$annotation==\"true\")].metadata.name}"
}

# has_old_claim POD: whether its PVC differs from the StatefulSet's template.
has_old_claim() {
  claim=$(field "pvc/data-$1" \
    '{.spec.storageClassName} {.spec.accessModes} {.spec.resources.requests}') || exit
  template='{.spec.volumeClaimTemplates[0].spec'
  wanted=$(field "statefulset/${1%-*}" \
    "$template.storageClassName} $template.accessModes} $template.resources.requests}") || exit
  [ -n "$claim" ] || return
  if [ -n "${wanted%% *}" ]; then
    [ "$claim" != "$wanted" ]
  elif classes=$(list_default_classes 2> /dev/null); then
    [ "$claim" != "${classes##* }$wanted" ]
  else
    # Without the right to list classes, any PVC from before the move may have another one.
    by_age=$(kube get "statefulset/${1%-*}" "pvc/data-$1" \
      --sort-by=.metadata.creationTimestamp -o 'jsonpath={.items[*].kind}') || exit
    [ "${by_age%% *}" != StatefulSet ]
  fi
}

# has_claim POD
has_claim() {
  [ -n "$(field "pvc/data-$1" '{.metadata.uid}')" ]
}

# delete_volume POD
delete_volume() {
  kube delete pvc "data-$1" --wait=false --ignore-not-found
  kube delete pod "$1" --ignore-not-found
}

# replace_volume POD ALL_PODS...: a master keeps its PVC until another member has taken over.
replace_volume() {
  replaced=$1
  shift
  wait_until 'all members are ready' are_settled "$@"
  if is_on_empty_dir "$replaced"; then
    # The controller creates the PVC while the old pod still runs, unless a quota forbids that.
    wait_until "the PVC data-$replaced exists, which a quota can forbid" has_claim "$replaced"
  elif is_master "$replaced"; then
    hand_over "$replaced" "$@"
    ! is_master "$replaced" || fail "$replaced is still the master"
  fi
  delete_volume "$replaced"
}

# replace_volumes POD...
replace_volumes() {
  # With a new value, the controller tries again now, if a quota has made it back off.
  kube annotate statefulset "${1%-*}" --overwrite "cdk8s-redis-ha/moving-volumes=$(date +%s)"
  # A PVC that never got a volume, as after a wrong StorageClass, has no data.
  for pod in "$@"; do
    [ "$(field "pvc/data-$pod" '{.status.phase}')" = Pending ] || continue
    if has_old_claim "$pod" && ! is_on_empty_dir "$pod"; then delete_volume "$pod"; fi
  done
  wait_until 'all members are ready' are_settled "$@"
  last=''
  for pod in "$@"; do
    if is_on_empty_dir "$pod"; then
      replace_volume "$pod" "$@"
    elif has_old_claim "$pod"; then
      # The master goes last, so that it hands over only once.
      wait_until 'all members are ready' are_settled "$@"
      if [ -z "$last" ] && is_master "$pod"; then last=$pod; else replace_volume "$pod" "$@"; fi
    fi
  done
  [ -z "$last" ] || replace_volume "$last" "$@"
  wait_until 'all members are ready' are_settled "$@"
  kube annotate statefulset "${1%-*}" cdk8s-redis-ha/moving-volumes-
}

# read_key SECRET KEY: in Base64.
read_key() {
  field "secret/$1" "{.data.$(printf %s "$2" | sed 's/\./\\./g')}"
}

# write_key RELEASE SECRET KEY: stores `value`, which no program gets as an argument.
write_key() {
  version=$(field "secret/$2" '{.metadata.resourceVersion}')
  if [ -n "$version" ]; then
    printf '{"metadata":{"resourceVersion":"%s"},"data":{"%s":"%s"}}' "$version" "$3" "$value" |
      kube patch "secret/$2" --type=merge --patch-file=/dev/stdin
  else
    metadata="{\"name\":\"$2\",\"labels\":{\"cdk8s-redis-ha/release\":\"$1\"}}"
    printf '{"apiVersion":"v1","kind":"Secret","metadata":%s,"data":{"%s":"%s"}}' \
      "$metadata" "$3" "$value" | kube create -f -
  fi
}

# add_password RELEASE SECRET KEY: never changes a key that exists.
add_password() {
  value=$(read_key "$2" "$3")
  [ -z "$value" ] || return 0
  value=$(od -An -N24 -tx1 /dev/urandom | tr -d ' \n' | base64 | tr -d '\n')
  [ "${#value}" = 64 ] || fail 'cannot generate a password'
  write_key "$@"
}

# add_bus_key RELEASE SECRET KEY: never changes a key that exists.
add_bus_key() {
  value=$(read_key "$2" "$3")
  [ -z "$value" ] || return 0
  value=$(openssl req -x509 -newkey rsa:2048 -nodes -days 36500 -subj /CN=bus \
    -keyout /dev/stdout 2> /dev/null) || fail 'cannot generate a key, which needs openssl'
  value=$(printf '%s\n' "$value" | base64 | tr -d '\n')
  write_key "$@"
}

# copy_password RELEASE SECRET KEY FROM_SECRET FROM_KEY
copy_password() {
  value=$(read_key "$4" "$5")
  existing=$(read_key "$2" "$3")
  [ -n "$value" ] || fail "the Secret $4 lacks the key $5"
  [ -n "$existing" ] || write_key "$@"
  [ "${existing:-$value}" = "$value" ] || fail "the key $3 of the Secret $2 has another password"
}

# is_complete JOB
is_complete() {
  case $(field "job/$1" '{.metadata.name} {.status.conditions[?(@.status=="True")].type}') in
    *Complete*) return 0 ;;
    *Failed*) fail "the Job $1 has failed; see its logs" ;;
    *) return 1 ;;
  esac
}

# take_backup RELEASE
take_backup() {
  job=$1-backup-$(printf %x "$(date +%s)")
  kube create job "$job" --from="cronjob/$1-backup"
  until is_complete "$job"; do
    kube get job "$job" > /dev/null
    sleep 2
  done
}

# are_none_stopping SELECTOR
are_none_stopping() {
  stopping=$(kube get pods -l "$1" -o 'jsonpath={..metadata.deletionTimestamp}') || return
  [ -z "$stopping" ]
}

# wait_for_old_pods WORKLOAD SELECTOR: a rollout counts as done while its old pods still work.
wait_for_old_pods() {
  kube rollout status "$1" --timeout=15m
  wait_until "the old pods of $1 are gone" are_none_stopping "$2"
}

# has_outdated_pods STATEFULSET...
has_outdated_pods() {
  for name in "$@"; do
    wait_until "the controller has seen $name" read_revision "$name"
    outdated=$(kube get pods -l "controller-revision-hash notin ($revision)" \
      -o "jsonpath={.items[?(@.metadata.generateName==\"$name-\")].metadata.name}") || exit
    [ -z "$outdated" ] || return 0
  done
  return 1
}

# is_at_rest STATEFULSET...: whether they exist, and no update has begun.
is_at_rest() {
  for name in "$@"; do
    uid=$(field "statefulset/$name" '{.metadata.uid}') || exit
    [ -n "$uid" ] || return 1
  done
  ! has_outdated_pods "$@"
}

# is_not_applied STATEFULSET DESCRIPTOR MEMBERS: whether it exists, and is as before the apply.
# `kubectl rollout undo` brings back a descriptor, but not its number of members.
is_not_applied() {
  annotation='{.spec.template.metadata.annotations.cdk8s-redis-ha/descriptor}'
  descriptor=$(field "statefulset/$1" "$annotation") || exit
  replicas=$(field "statefulset/$1" '{.spec.replicas}') || exit
  [ -n "$descriptor" ] || return
  [ "$descriptor" != "$2" ] || [ "$replicas" -gt "$3" ]
}

# may_adopt_claims STATEFULSET PVC...: whether it has no PVCs yet, and one of these may exist.
may_adopt_claims() {
  template=$(field "statefulset/$1" '{.spec.volumeClaimTemplates[*].metadata.name}') || exit
  [ -z "$template" ] || return 1
  shift
  claims=$(kube get pvc "$@" --ignore-not-found -o name) || return 0
  [ -n "$claims" ]
}

# may_exec
may_exec() {
  if kube auth can-i create pods --subresource=exec > /dev/null; then return 0; fi
  echo 'warning: this step is left out, because you may not run commands in pods' >&2
  return 1
}

# is_server_side FLAG...: whether these manifests were deployed with a server-side apply.
is_server_side() {
  managers=$(kubectl get "$@" --ignore-not-found --show-managed-fields \
    -o 'jsonpath={..managedFields[?(@.operation=="Apply")].manager}') || exit
  case " $managers " in
    *' kubectl '*) return 0 ;;
    *) return 1 ;;
  esac
}

# apply_manifests FLAG...: a client-side apply cannot remove a field that a server-side one has set.
apply_manifests() {
  if is_server_side "$@"; then set -- "$@" --server-side --force-conflicts; fi
  kubectl apply "$@"
}

# is_refused KIND RELEASE FLAG...: whether the apply would change an immutable field of that kind.
# kubectl says `The Job "redis-verify" is invalid`, or `Job.batch` if several objects are.
is_refused() {
  refusal="$1(\.[a-z]+)? \"$2(-[a-z0-9-]+)?\" is invalid"
  shift 2
  if is_server_side "$@"; then set -- "$@" --server-side --force-conflicts; fi
  kubectl apply "$@" --dry-run=server 2>&1 | grep -E "$refusal" > /dev/null
}
