#!/bin/sh
# download-server.sh MANAGER FOLDER: unpacks a server and its client into FOLDER/server/bin.
# It needs no root, and installs nothing on the machine.
set -eu
manager=$1
folder=$2

# With package lists of its own, because the machine's may be old or missing.
private_apt() {
  apt-get --quiet --yes -o Debug::NoLocking=true -o "Dir::Cache=$folder/downloads" \
    -o "Dir::State::Lists=$folder/downloads/lists" "$@"
}

unpack_debian_packages() {
  mkdir -p downloads/lists/partial downloads/archives/partial server/bin
  private_apt update
  private_apt install --download-only --reinstall --no-install-recommends redis-server redis-tools
  for package in downloads/archives/*.deb; do
    dpkg-deb --extract "$package" server
  done
  libraries=$(printf '%s:' "$folder"/server/usr/lib/*-linux-*)
  for program in redis-server redis-cli; do
    printf '#!/bin/sh\nLD_LIBRARY_PATH="%s" exec "%s" "$@"\n' \
      "${libraries%:}" "$folder/server/usr/bin/$program" > "server/bin/$program"
    chmod 755 "server/bin/$program"
  done
}

unpack_conda_package() {
  CONDA_PKGS_DIRS=$folder/downloads "$manager" create --yes --quiet --prefix "$folder/server" \
    --override-channels --channel conda-forge valkey-server=9.1.0
}

rm -rf "$folder"
mkdir -p "$folder/downloads"
cd "$folder"
export TMPDIR="$folder/downloads"
case $manager in
  apt-get) unpack_debian_packages ;;
  *) unpack_conda_package ;;
esac
rm -rf downloads
