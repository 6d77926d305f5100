# Sourced by: copy.sh, which defines ask_source and ask_release.
# Changes:    nothing by itself. These steps copy the libraries of FUNCTION LOAD as source code,
#             because a server can't restore the FUNCTION DUMP of a newer one, or of another engine.

readonly SOURCE_LIBRARIES=/run/redis/source-libraries
readonly RELEASE_LIBRARIES=/run/redis/release-libraries

# list_libraries ASK: prints the code of each library on one line, quoted as the CLI reads it from
# standard input. Fails, and prints the reply, after an error or a timeout.
list_libraries() {
  local info reply
  # An ACL user needs no right to FUNCTION LIST at a server without functions.
  info=$("$1" INFO memory | tr -d '\r')
  ! has "$info" number_of_libraries:0 || return 0
  if reply=$("$1" --csv FUNCTION LIST WITHCODE); then
    case $reply in
      '' | '"library_name",'*)
        printf '%s\n' "$reply" | grep -oE '"library_code","([^"\\]|\\.)*"' | cut -d , -f 2-
        return 0
        ;;
      # Before Redis 7. A newer server has the count in INFO, even if the command is renamed.
      *'unknown command'*) [ -z "$(field "$info" number_of_libraries)" ] && return 0 ;;
    esac
  fi
  printf '%s\n' "${reply:-no answer}"
  return 1
}

read_source_libraries() {
  list_libraries ask_source > "$SOURCE_LIBRARIES" ||
    die "can't read the source's functions, which needs FUNCTION LIST: $(cat "$SOURCE_LIBRARIES")"
}

copy_functions() {
  local errors
  read_source_libraries
  [ -s "$SOURCE_LIBRARIES" ] || return 0
  # The reply to each command is the library's name.
  errors=$(sed 's/^/FUNCTION LOAD REPLACE /' "$SOURCE_LIBRARIES" | ask_release | grep ' ')
  [ -z "$errors" ] || die "the release can't load the source's functions: $errors"
  log "libraries of functions: $(grep -c . "$SOURCE_LIBRARIES")"
}

# Fails unless the release has every library of the source. It may have its own too.
compare_functions() {
  read_source_libraries
  [ -s "$SOURCE_LIBRARIES" ] || return 0
  list_libraries ask_release > "$RELEASE_LIBRARIES" ||
    die "can't read the release's functions: $(cat "$RELEASE_LIBRARIES")"
  if [ ! -s "$RELEASE_LIBRARIES" ] || grep -qvxFf "$RELEASE_LIBRARIES" "$SOURCE_LIBRARIES"; then
    log 'DIFFERENT functions'
    return 1
  fi
}
