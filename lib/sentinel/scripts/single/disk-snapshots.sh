# Sourced by: init.sh, as disk.sh.
# Changes:    nothing by itself. With appendonly off, Redis ignores an append-only file.

has_other_format() {
  [ -e /data/appendonlydir ]
}

prepare_disk() {
  delete_temporary_files
}
