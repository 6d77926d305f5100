#!/usr/bin/env bash
# image-engines.sh FOLDER IMAGE...: copies servers from official images and prints a value for
# TEST_ENGINES.
#
#   export TEST_ENGINES=$(tools/testing/image-engines.sh /tmp/engines redis:8.6 valkey/valkey:8.1)
#
# The image of HAProxy is copied too, for the tests of the proxy:
# TEST_HAPROXY=/tmp/engines/haproxy-3.2/bin/haproxy
#
# It needs docker and patchelf. A server runs with the libraries and the dynamic loader of its
# image, so the C library of this machine does not matter. The images are those on Debian: the
# scripts run in the shells of this machine.
set -euo pipefail
[ $# -ge 2 ] || { echo 'usage: image-engines.sh FOLDER IMAGE...' >&2 && exit 2; }
mkdir -p "$1"
folder=$(cd "$1" && pwd)
shift

# The commands that run in the image, as root.
# shellcheck disable=SC2016 # for that shell
copy='set -eu
for program; do
  file=$(command -v "$program")
  cp "$file" /out/programs
  ldd "$file" | sed -n "s|^[^/]*\(/[^ ]*\) (.*|\1|p" | xargs cp -L -t /out/libraries
done'

# A real program, not a wrapper script: a server looks at the name under which it was started.
link_to_libraries() {
  local at=$1 program=$2
  patchelf --set-interpreter "$at"/libraries/ld-* --force-rpath --set-rpath "$at/libraries" \
    --output "$at/bin/$program" "$at/programs/$program"
  chmod 755 "$at/bin/$program"
}

engines=''
for image; do
  family=$(basename "${image%%:*}") name=$(basename "${image/:/-}") at=$folder/$name
  rm -rf "$at" && mkdir -p "$at/bin" "$at/programs" "$at/libraries"
  programs=("$family-server" "$family-cli")
  [ "$family" != haproxy ] || programs=(haproxy)
  docker run --rm --user 0 --entrypoint sh --volume "$at:/out" "$image" \
    -c "$copy" sh "${programs[@]}" >&2
  for program in "${programs[@]}"; do link_to_libraries "$at" "$program"; done
  "$at/bin/${programs[0]}" -v >&2
  [ "$family" = haproxy ] || engines="$engines,$name=$at/bin"
done
echo "${engines#,}"
