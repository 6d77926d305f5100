#!/usr/bin/env bash
# kind.sh: a cluster for the cluster tier on this machine, of one control plane and three workers,
# made by kind.
#
#   tools/testing/kind.sh up [IMAGE]   creates it, and pulls the images onto its nodes
#   tools/testing/kind.sh run COMMAND  runs a command in the cluster's network, with TEST_KUBECONFIG
#   tools/testing/kind.sh cut NODE     disconnects a node from the network
#   tools/testing/kind.sh join NODE    reconnects it
#   tools/testing/kind.sh down
#
# IMAGE is a kindest/node image, which sets the version of Kubernetes. The default is kind's own.
# It needs Linux, docker, kind, kubectl, a build, and root or sudo.
set -euo pipefail
name=redis-ha
self=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)/$(basename "${BASH_SOURCE[0]}")

as_root() {
  if [ "$(id -u)" -eq 0 ]; then "$@"; else sudo -E env "PATH=$PATH" "$@"; fi
}

up() {
  local node_image=$1 images node pulls=()
  images=$(cd "$(dirname "$self")" && npx tsx images.ts)
  images="$images $(grep /library/redis: <<< "$images")-alpine"
  kind create cluster --name "$name" --image "$node_image" --wait 5m --config=- << 'YAML'
kind: Cluster
apiVersion: kind.x-k8s.io/v1alpha4
nodes:
  - role: control-plane
  - role: worker
    labels: { topology.kubernetes.io/zone: zone-1 }
  - role: worker
    labels: { topology.kubernetes.io/zone: zone-2 }
  - role: worker
    labels: { topology.kubernetes.io/zone: zone-3 }
YAML
  for node in $(kind get nodes --name "$name" | grep worker); do
    pull "$node" "$images" &
    pulls+=($!)
  done
  for node in "${pulls[@]}"; do wait "$node"; done
}

# pull NODE DEFAULT_IMAGES: a test that waits for an image measures the registry.
pull() {
  local image
  for image in $2 docker.io/library/redis:{8.2,8.6} docker.io/valkey/valkey:9.1; do
    docker exec "$1" crictl pull "$image"
  done
}

# The load client connects to addresses of Services, which only nodes reach. So it runs in the
# network of the control plane, and with the files of this machine. Pods see the address of that
# node.
run() {
  local config node status=0
  config=$(mktemp)
  node=$(docker inspect --format '{{.State.Pid}}' "$name-control-plane")
  kind get kubeconfig --name "$name" --internal |
    sed 's|^\( *server:\) .*|\1 https://127.0.0.1:6443|' > "$config"
  as_root nsenter --target "$node" --net env "TEST_KUBECONFIG=$config" \
    "CLUSTER_CUT_NODE='$self' cut" "CLUSTER_JOIN_NODE='$self' join" \
    "KIND_MACHINE=/proc/$$/ns/net" "$@" || status=$?
  rm -f "$config"
  return "$status"
}

# The other end of a node's only link is on this machine. While that is down the node keeps its
# addresses and routes, as when a cable is pulled.
link() {
  local index other
  index=$(docker exec "$1" cat /sys/class/net/eth0/iflink)
  other=$(on_this_machine ip -o link |
    awk -F': ' -v index_="$index" '$1 == index_ { sub(/@.*/, "", $2); print $2 }')
  on_this_machine ip link set "$other" "$2"
}

# Also works when a command of `run` calls it, in the network of the control plane.
on_this_machine() { as_root nsenter "--net=${KIND_MACHINE:-/proc/$$/ns/net}" "$@"; }

case ${1:-} in
  up) up "${2:-}" ;;
  run) shift && run "$@" ;;
  cut) link "$2" down ;;
  join) link "$2" up ;;
  down) kind delete cluster --name "$name" ;;
  *) sed -n '2,/^set/s/^# \{0,1\}//p' "$self" >&2 && exit 2 ;;
esac
