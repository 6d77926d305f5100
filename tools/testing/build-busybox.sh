#!/bin/sh
# build-busybox.sh FOLDER: builds FOLDER/busybox, for the tests that stand in for an Alpine image.
# Debian's build lacks flock, so those tests would use that of util-linux, which behaves
# differently. conda-forge has no BusyBox. This needs APT, gcc, make and bzip2.
set -eu
folder=$(realpath "$1")
source=http://deb.debian.org/debian/pool/main/b/busybox/busybox_1.37.0.orig.tar.bz2
checksum=3311dff32e746499f4df0d5df04d7eb396382d7e108bb9250e7b519b837043a4

build=$(mktemp -d)
trap 'rm -rf "$build"' EXIT
cd "$build"
/usr/lib/apt/apt-helper -qq -o Acquire::Retries=3 -o APT::Sandbox::User=root \
  download-file "$source" "$build/source.tar.bz2" "SHA256:$checksum"
tar -xf source.tar.bz2 --strip-components=1

make defconfig > /dev/null
# tc does not compile with the headers of Linux 6.8, nor accelerated SHA-1 on ARM.
sed -i -E 's/^(CONFIG_(TC|SHA1_HWACCEL))=y/# \1 is not set/' .config
# No script uses these groups of programs, so building them would only take time.
unused='console-tools e2fsprogs init loginutils mailutils miscutils modutils networking printutils'
for group in $unused runit sysklogd util-linux/volume_id; do
  find "$group" -name Config.in -exec sed -n 's/^config //p' {} +
done | grep -v 'WGET\|IPV6' | sed 's|.*|s/^CONFIG_&=y/# CONFIG_& is not set/|' > disable.sed
sed -i -f disable.sed .config
yes '' | make oldconfig > /dev/null
if ! make -j "$(nproc)" busybox > make.log 2>&1 < /dev/null; then
  tail -n 40 make.log >&2
  exit 1
fi
./busybox flock .config true
install busybox "$folder"
