# yaml-language-server: $schema=../../release.schema.json
# Every image from your own mirror of Docker Hub, and pinned by digest: nodes pull exactly the tested images, even if a tag is moved.
# (The digests here are invented: use those of your mirror.)
namespace: shop
imageRegistry: registry.example.org/mirror
pod: { imagePullSecrets: [registry] }
engine:
  valkey:
    version: 9.1.5
    digest: sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
metrics:
  image: oliver006/redis_exporter:v1.101.1@sha256:fedcba9876543210fedcba9876543210fedcba9876543210fedcba9876543210
