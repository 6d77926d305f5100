# Sourced by: library.sh.
# Changes:    nothing. With one server, init.sh runs Redis and stops it, and ready.sh is its probe.
