#!/bin/sh
# sandbox.sh EMPTY_FOLDER COMMAND...: runs a command with this machine's files, but with a / and an
# /etc of its own, where the test kubelet can create its mount points, such as /etc/redis.
# Call it as the root of new mount and network namespaces.
set -eu
new_root=$1
shift
export PATH="$PATH:/usr/sbin:/sbin"

mount -t tmpfs -o mode=755 none "$new_root"
mount --make-unbindable "$new_root"
mkdir "$new_root/etc" "$new_root/.host"
for path in /*; do
  if [ -L "$path" ]; then
    cp -P "$path" "$new_root"
  elif [ -d "$path" ] && [ "$path" != /etc ]; then
    mkdir "$new_root$path"
    mount --rbind "$path" "$new_root$path"
  fi
done
for path in /etc/*; do
  [ "$path" = /etc/redis ] || ln -s "/.host$path" "$new_root$path"
done
mount --make-private "$new_root"
pivot_root "$new_root" "$new_root/.host"
cd "$PWD"
ip link set lo up

# What the test kubelet does. A machine that forbids it fails here, before any test.
ip link add probe type veth peer name probe-peer
setpriv --pdeathsig KILL unshare --mount --pid --fork --mount-proc cat /proc/1/task/1/children
exec "$@"
