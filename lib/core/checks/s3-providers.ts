/**
 * The providers that rclone's S3 backend knows (rclone 1.76.1, backend/s3/provider/). It treats any
 * other name as `Other`. A nightly test compares this list with the default version of rclone.
 */
export const S3_PROVIDERS: readonly string[] = `
  AWS Alibaba ArvanCloud Autonomys BizflyCloud Cellar Ceph ChinaMobile Cloudflare Cubbit
  DigitalOcean Dreamhost Exaba Fastly FileLu FlashBlade GCS HCP Hetzner HuaweiOBS IBMCOS IDrive
  IONOS ImpossibleCloud Infomaniak Intercolo Leviia Liara Linode LyveCloud Magalu Mega Minio
  Neon Netease OVHcloud Other Outscale Petabox Qiniu Rabata RackCorp Rclone RelAix Scaleway
  Scality SeaweedFS Selectel Servercore SpectraLogic Storj Synology TencentCOS Wasabi Zadara
  Zata ZeroServices US3`
  .trim()
  .split(/\s+/);
