# Sourced by: the scripts of a copy or a migration.
# Changes:    nothing.

# source_options HOST: the CLI's options for an external server. Its certificate must have the name
# by which it is dialed, if the CLI can check that. It need not have its address.
source_options() {
  case $1 in
    *:*) printf '%s\n' "$SOURCE_OPTIONS_BY_ADDRESS" ;;
    *[!0-9.]*) printf '%s\n' "$SOURCE_OPTIONS" ;;
    *) printf '%s\n' "$SOURCE_OPTIONS_BY_ADDRESS" ;;
  esac
}
