# Sourced by: the scripts that renew a server's certificate.
# Changes:    nothing by itself.
. /etc/redis/library.sh

# Before the server loads the Secret's files, which may change again right afterward.
copy_certificate() {
  mkdir -p "$LOADED_TLS" "$LOADED_TLS.new"
  cp -f /run/tls/tls.crt /run/tls/tls.key "$LOADED_TLS.new"
}

# Once the server has loaded them. Renaming keeps a probe from reading half a file.
keep_certificate() {
  mv -f "$LOADED_TLS.new"/* "$LOADED_TLS"
}

certificate_checksum() {
  cat /run/tls/ca.crt /run/tls/tls.crt /run/tls/tls.key | sha256sum
}
