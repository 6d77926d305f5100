# Sourced by: init.sh.
# Changes:    nothing by itself. This gives the cluster bus its key, if the release has a password
#             but no TLS. One self-signed certificate is the CA, the server and the client.

MOUNTED_BUS_KEY=/run/secrets/bus/bus.pem
bus_key=''

# As with the passwords, a pod keeps its first key. The copy is named after its checksum, which lets
# the members compare their keys.
copy_bus_key() {
  [ -e "$MOUNTED_BUS_KEY" ] || return 0
  bus_key=$(ls /run/redis/bus-*.pem 2> /dev/null) && return
  cp -f "$MOUNTED_BUS_KEY" /run/redis/bus.new
  if ! grep -q 'END CERTIFICATE' /run/redis/bus.new ||
    ! grep -q 'END .*PRIVATE KEY' /run/redis/bus.new; then
    cannot_start "bus.pem in the Secret $RELEASE-bus must hold a private key and its certificate"
  fi
  bus_key=/run/redis/bus-$(tr -d ' \r\n' < /run/redis/bus.new | sha256 | cut -c 1-16).pem
  mv /run/redis/bus.new "$bus_key"
}

# print_if_other_key HOST
print_if_other_key() {
  # shellcheck disable=SC2034 # for `redis`: after a restart of all pods, nobody answers
  local reply REPLY_SECONDS="$BUSY_SECONDS"
  reply=$(redis "$1" CONFIG GET tls-cert-file)
  ! has "$reply" tls-cert-file || has "$reply" "$bus_key" || echo "$1"
}

has_other_bus_key() {
  [ -n "$bus_key" ] && [ -n "$(in_parallel "$OTHERS" print_if_other_key)" ]
}

# A former master would never hear that it has been replaced, and take writes for some seconds.
wait_for_same_bus_key() {
  # shellcheck disable=SC2034 # for `wait_while`
  local REST_SECONDS="$ROUND_SECONDS"
  wait_while has_other_bus_key 'the running members have no key for the cluster bus, or another' \
    "than that in the Secret $RELEASE-bus. To give it to them, delete all members' pods at once."
}

# Without a port of its own, the bus would follow the clients' TLS port, which is off.
print_bus_config() {
  [ -n "$bus_key" ] || return 0
  printf '%s\n' 'tls-cluster yes' 'cluster-port 16379'
  printf 'tls-%s-file %s\n' cert "$bus_key" key "$bus_key" ca-cert "$bus_key"
}
