import { isNotOff, isOn } from '../switch';
import type { Translation } from '../translation';

const CLAIM = 'storage.persistentVolumeClaim';

/** Converts each member's volume to a PVC or an emptyDir. */
export function storage(translation: Translation): void {
  const enabled = translation.one('persistence');
  const storageClass = translation.one('storageClass');
  // Charts use `-` for the empty storage class.
  if (storageClass)
    translation.set(
      `${CLAIM}.storageClassName`,
      storageClass.value === '-' ? '' : String(storageClass.value),
      storageClass,
    );
  const retention = translation.one('retention');
  if (retention && isOn(retention.value))
    translation.addEntries(retention, { outcome: 'taken over', prop: CLAIM });
  else if (translation.hasInput('retention')) {
    translation.addEntries(retention, { outcome: 'default' });
    const why = 'the chart retains the PVCs without persistentVolumeClaimRetentionPolicy.enabled';
    for (const prop of ['retentionWhenDeleted', 'retentionWhenScaled'])
      translation.drop(`${CLAIM}.${prop}`, { outcome: 'without effect', why });
  }
  if (enabled && !isNotOff(enabled.value)) {
    translation.drop(CLAIM, {
      outcome: 'without effect',
      why: `${enabled.key} is ${enabled.value}`,
    });
    if (translation.get('storage.emptyDir') === undefined) translation.set('storage.emptyDir', {});
    translation.addEntries(enabled, { outcome: 'taken over', prop: 'storage.emptyDir' });
    return;
  }
  translation.addEntries(enabled, { outcome: 'default' });
  translation.drop('storage.emptyDir', {
    outcome: 'without effect',
    why: 'the data is on PersistentVolumeClaims',
  });
}
