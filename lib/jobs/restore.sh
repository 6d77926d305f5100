#!/bin/sh
# The second container of a restore: a server loads the backup, and the script of the copy copies all keys from there into the release, which must be empty.
. /etc/redis/library.sh
. /etc/redis/server.sh
fail() { log "The engine of this release can't load the backup, and nothing was changed: $*"; exit 3; }
start_server 'bind 127.0.0.1' 'port 7000'
wait_until says PONG PING
# No client waits for this server, so that a call may read more than from a running one.
export PART=10000000 SOURCE_HOSTS=127.0.0.1 SOURCE_PORT=7000 SOURCE_OPTIONS='' SOURCE_MASTER_NAME=''
. /etc/redis/copy.sh

# The functions of FUNCTION LOAD are not keys.
if says library_name FUNCTION LIST; then
  answer=$(ask_here -D '' --raw FUNCTION DUMP | ask_release -X dump FUNCTION RESTORE dump REPLACE)
  if [ "$answer" != OK ]; then give_up "All keys are restored, and the functions are not: $answer"; fi
fi
