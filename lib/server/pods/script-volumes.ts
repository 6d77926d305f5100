// What a pod that is no member needs to run the release's scripts: the Jobs and the manager.

import { k8s } from '../../core';
import { PASSWORD_MOUNT, passwordVolume, type SecuritySettings } from '../security';
import { type ConfigMapPair, configVolume } from './config-maps';
import { CONFIG_MOUNT, RUN_MOUNT } from './containers';

export function scriptMounts({ credentials, encryption }: SecuritySettings): k8s.VolumeMount[] {
  const mounts = [CONFIG_MOUNT, RUN_MOUNT];
  if (credentials.internalPassword) mounts.push(PASSWORD_MOUNT);
  if (encryption.mount) mounts.push(encryption.mount);
  return mounts;
}

/** @param runSize the size limit for the scripts' temporary files, such as `1Mi` */
export function scriptVolumes(
  configMapNames: ConfigMapPair<string>,
  { credentials, encryption }: SecuritySettings,
  runSize: string,
): k8s.Volume[] {
  const sizeLimit = k8s.Quantity.fromString(runSize);
  const volumes: k8s.Volume[] = [
    configVolume(configMapNames),
    { name: RUN_MOUNT.name, emptyDir: { medium: 'Memory', sizeLimit } },
  ];
  if (credentials.internalPassword)
    volumes.push(passwordVolume([{ user: 'default', secret: credentials.internalPassword }]));
  const tlsVolumes = encryption.podPart.volumes ?? [];
  return [...volumes, ...tlsVolumes];
}
