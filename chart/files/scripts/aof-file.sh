# Sourced by: the scripts that read the append-only file (AOF).
# Changes:    nothing by itself.

# The newest part of the AOF, or a path that does not exist. It runs no program, to stay cheap.
data_file() {
  local file newest
  for file in /data/appendonlydir/*.incr.aof; do
    [ "${newest-}" -nt "$file" ] || newest=$file
  done
  echo "$newest"
}

# A power cut can leave zeros at the end of the file, and most versions then refuse to start.
# An intact file ends in a newline. Redis itself drops a last command that is cut short.
trim_zeros() {
  local zeros
  if [ -s "$1" ] && tail -c 1 "$1" | od -An -tx1 | grep -q 00; then
    zeros=$(tr -c '\0' '\n' < "$1" | tr '\0' 0 | tail -n 1 | wc -c)
    log "removing $zeros zero bytes from the end of $1"
    truncate -s $(($(stat -c %s "$1") - zeros)) "$1"
  fi
}

# prepare_aof FILE: without a manifest, Redis would start empty and overwrite the data. The pattern
# also matches the temporary manifest of a first start that was interrupted.
prepare_aof() {
  if [ -e "$1" ] && ! ls /data/appendonlydir/*.manifest > /dev/null 2>&1; then
    die 'the AOF manifest is missing; see "Repair a corrupted file" in the runbooks'
  fi
  trim_zeros "$1"
}
