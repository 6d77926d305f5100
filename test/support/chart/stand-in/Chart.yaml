apiVersion: v2
name: redis
version: 23.1.1
description: >-
  A stand-in for a standalone bitnami/redis, with its names, labels, ports and defaults, on the
  official image. Under the alias valkey, it has the names of bitnami/valkey.
