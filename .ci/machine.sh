# shellcheck shell=bash
# Sets up a new Debian machine, as root. The tools beside this repository bring real servers and a
# real cluster; nothing else in the repository knows of them.
servers=${here:?}/../shared/servers/servers
cluster=$here/../shared/cluster/cluster
cache=$HOME/.cache/cdk8s-redis-ha
has_cluster=no

# version_of PATH...: a name for the committed content of those files and folders.
version_of() {
  git ls-tree HEAD -- "$@" | git hash-object --stdin
}

# install_programs commit|nightly: once for each version of the files that choose the programs.
install_programs() {
  local programs
  programs=$cache/$1-$(version_of tools/testing/{test-programs,build-busybox}.sh lib/core/images.ts)
  if [ ! -e "$programs/complete" ]; then
    rm -rf "$cache/$1"-*
    tools/testing/test-programs.sh "$programs" "$1" && touch "$programs/complete" || return
  fi
  export PATH=${work:?}/bin:$programs/bin:$PATH TEST_HELMS=helm,helm3 TEST_VALUES=$here/../shared/values
  # The real charts are other people's code, which not every machine has.
  if [ -d "$here/../shared/charts" ]; then
    export TEST_CHARTS=$here/../shared/charts
  fi
  export TEST_EXCUSE=TEST_CHARTS
}

# The site's tests take minutes, so they run once for each version of the site, the importer and the
# generators of its pages.
test_site_if_changed() {
  local passed_before
  passed_before=$cache/site-$(version_of site cli/import tools/docs)
  if [ -e "$passed_before" ]; then
    echo 'These tests have passed for this version of the site.'
    return
  fi
  command -v chromium || apt-get install -qq --no-install-recommends chromium > /dev/null || return
  npm --prefix site test && touch "$passed_before"
}

# The cluster's images also have HAProxy and the exporter. On a new machine, preparing the cluster
# takes a quarter of an hour.
install_servers() {
  "$servers" prepare &&
    "$cluster" prepare &&
    copy_engines &&
    add_newest_redis &&
    unpack_program haproxy /usr/sbin/haproxy haproxy &&
    unpack_program exporter-1.86 /usr/bin/prometheus-redis-exporter redis_exporter &&
    export TEST_HAPROXY=$work/bin/haproxy
}

# TEST_ENGINES: the folders of the servers, by name. Those of the tool are scripts that start the
# loader. The scripts of a release start redis-cli so often that programs save a tenth of the CPU.
copy_engines() {
  local name program loader libraries original
  TEST_ENGINES=''
  for name in $("$servers" list all | cut -d: -f1); do
    mkdir -p "$work/engines/$name"
    for program in "$("$servers" bin "$name")"/*-{server,cli}; do
      read -r _ loader _ libraries original _ < <(sed -n 's/^exec -a //p' "$program" | tr -d '"')
      cp "$original" "$work/engines/$name/${program##*/}" || return
      patchelf --set-interpreter "$loader" --force-rpath --set-rpath "$libraries" \
        "$work/engines/$name/${program##*/}" || return
    done
    TEST_ENGINES=$TEST_ENGINES${TEST_ENGINES:+,}$name=$work/engines/$name
  done
  export TEST_ENGINES
}

# The newest Redis that has a package. Unlike the tool's 8.2 and 8.6, it is built with TLS.
add_newest_redis() {
  local prefix=$cache/redis-8.8.0
  [ -x "$prefix/bin/redis-server" ] ||
    micromamba create --yes --quiet --prefix "$prefix" --override-channels --channel conda-forge \
      redis-server=8.8.0 || return
  TEST_ENGINES=$TEST_ENGINES,redis-8.8=$prefix/bin
}

# unpack_program IMAGE PATH NAME: makes a program of one of the cluster's images runnable, for the
# tests without a cluster. It runs with the libraries of its image, also when HAProxy reloads by
# starting its own name again.
unpack_program() {
  local image=${CLUSTER_HOME:-$HOME/.cache/kube-cluster}/images/$1.tar root=$work/images/$1 layer
  mkdir -p "$root/image" "$work/bin"
  tar -xf "$image" -C "$root/image" || return
  for layer in "$root"/image/blobs/sha256/*; do
    if gzip --test "$layer" 2> /dev/null; then
      tar -xzf "$layer" -C "$root" --exclude='dev/*' || return
    fi
  done
  printf '#!/bin/sh\nexec %s --argv0 %s --library-path %s %s "$@"\n' \
    "$root/lib64/ld-linux-x86-64.so.2" "$work/bin/$3" \
    "$root/lib/x86_64-linux-gnu:$root/usr/lib/x86_64-linux-gnu" "$root$2" > "$work/bin/$3"
  chmod 755 "$work/bin/$3"
}

# The default images, and those of the baseline, which the test of an upgrade installs first.
list_pinned_images() {
  {
    npx tsx tools/testing/images.ts
    gzip -dc baseline/manifests.gz | grep -oE 'docker\.io/[^":]+:v?[0-9]+\.[0-9]+\.[0-9]+'
  } | sort -u
}

# A cluster that somebody left running is not a new one.
start_cluster() {
  local image
  has_cluster=yes
  stop_cluster
  "$cluster" up || return
  # The cluster has one build of each line, which stands in for the pinned patch release.
  # Its newest exporter is 1.86 and its rclone is 1.75, which stand in for the default ones.
  for image in $(list_pinned_images); do
    case $image in
      */redis_exporter:*) "$cluster" alias "${image%:*}:v1.86.0" "$image" || return ;;
      */rclone:*) "$cluster" alias "${image%:*}:1.75" "$image" || return ;;
      *) "$cluster" alias "${image%.*}" "$image" || return ;;
    esac
  done
  # It has no image with modules, and none on Alpine. Only the workflows on kind run those.
  export TEST_MODULES='' TEST_ALPINE_TAG=8.8
  CLUSTER_EXEC="$cluster exec env TEST_KUBECONFIG=$("$cluster" exec printenv KUBECONFIG)"
  export CLUSTER_EXEC
  export CLUSTER_CUT_NODE="$cluster cut" CLUSTER_JOIN_NODE="$cluster join"
}

# Its containers live outside this shell.
stop_cluster() {
  [ "$has_cluster" = no ] || "$cluster" down > /dev/null 2>&1
}
