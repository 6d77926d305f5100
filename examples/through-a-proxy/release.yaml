# yaml-language-server: $schema=../../release.schema.json
# For an application whose client does not speak Sentinel: it writes to one address and reads from another.
namespace: shop
proxy: {}
networkPolicy:
  allowFrom:
    - pods: { app: shop } # to the members and to the proxy
verification: {} # a Job that checks all addresses once
