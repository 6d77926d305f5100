#!/bin/sh
# test-programs.sh FOLDER commit|nightly: installs the programs that those CI jobs need.
# Put FOLDER/bin in PATH afterwards. It is meant for a CI machine: it needs root,
# Debian or Ubuntu, and micromamba or conda. For nightly, it also needs Go.
set -eu
folder=$1
tools=$(dirname "$(realpath "$0")")
conda=$(command -v micromamba || command -v conda)
packages='bzip2 dash gcc iproute2 libc6-dev make mawk nftables openssl patchelf wget'
if [ "$2" = nightly ]; then
  packages="$packages ruby-sidekiq ruby-activesupport ruby-actioncable"
  packages="$packages php-cli php-redis php-illuminate-redis"
  command -v chromium || packages="$packages chromium"
fi

# create_environment NAME PACKAGE...
create_environment() {
  prefix=$folder/$1
  shift
  "$conda" create --yes --quiet --prefix "$prefix" --override-channels --channel conda-forge "$@"
}

mkdir -p "$folder/bin"
cd "$folder"
apt-get update -qq
# shellcheck disable=SC2086 # a list of words
DEBIAN_FRONTEND=noninteractive apt-get install -qq --no-install-recommends $packages > /dev/null

"$tools/build-busybox.sh" bin

# Only unpacked: its installation would start a Prometheus. Newer releases have promtool apart.
apt-get download -qq promtool 2> /dev/null || apt-get download -qq prometheus
dpkg-deb --extract prom*.deb prometheus
ln -sf ../prometheus/usr/bin/promtool bin

# Pinned, so that a new version can't fail a commit that passed.
create_environment main actionlint=1.7.12 go-shfmt=3.13.1 kubernetes-client=1.34.3 \
  kubernetes-helm=4.2.0 kustomize=5.8.1 shellcheck=0.11.0
create_environment helm3 kubernetes-helm=3.19.0
for program in actionlint helm kustomize shellcheck shfmt; do
  ln -sf "../main/bin/$program" bin
done
ln -sf ../helm3/bin/helm bin/helm3
# For tests without a cluster. Under this name, it does not hide the kubectl that suits a cluster.
ln -sf ../main/bin/kubectl bin/kubectl-offline

# conda-forge lacks the rclone version of our default image, and building it takes minutes.
if [ "$2" = nightly ]; then
  version=$(sed -n "s/^  rclone: .* tag: '\(.*\)' },$/\1/p" "$tools/../../lib/core/images.ts")
  CGO_ENABLED=0 GOBIN=$PWD/bin go install "github.com/rclone/rclone@v$version"
  create_environment seaweedfs seaweedfs=4.18
  ln -sf ../seaweedfs/bin/weed bin
else
  create_environment rclone rclone=1.73.3
  ln -sf ../rclone/bin/rclone bin
fi
