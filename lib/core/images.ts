/**
 * The default version of each image. All are pinned to a patch level, because a node never pulls a
 * tag like `8.2` again once it has it. A scheduled workflow reports newer patch releases.
 */
export const IMAGES = {
  redis: { repository: 'docker.io/library/redis', tag: '8.2.13' },
  valkey: { repository: 'docker.io/valkey/valkey', tag: '9.1.5' },
  exporter: { repository: 'docker.io/oliver006/redis_exporter', tag: 'v1.101.1' },
  haproxy: { repository: 'docker.io/library/haproxy', tag: '3.2.31' },
  rclone: { repository: 'docker.io/rclone/rclone', tag: '1.76.1' },
} as const;

/** The full reference of a default image, with its tag. */
export function defaultImage(name: keyof typeof IMAGES): string {
  return `${IMAGES[name].repository}:${IMAGES[name].tag}`;
}
