#!/bin/sh
# Called by: init.sh, in the data directory, before the server starts.
# Changes:   removes the zones from nodes.conf. Valkey 9.1 writes them there, and after a downgrade,
#            this version would take the file for corrupt.
grep -qs availability-zone= nodes.conf || exit 0
sed 's/,availability-zone=[^, ]*//' nodes.conf > nodes.conf.new &&
  sync nodes.conf.new &&
  mv nodes.conf.new nodes.conf
