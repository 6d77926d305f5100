# yaml-language-server: $schema=../../release.schema.json
# A backup to S3 every night, which is test-restored before its upload. The Secret backup-store
# has the bucket's credentials.
name: redis
namespace: shop
backup:
  schedule: '0 2 * * *' # 02:00 UTC
  retention: 14
  to:
    s3: { bucket: backups, region: eu-west-1, secret: backup-store }
