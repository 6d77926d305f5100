import type { Translation } from '../translation';
import { isOn } from './copied';

/** The memory limits of bitnami's presets: common, templates/_resources.tpl. */
const PRESETS: { readonly [preset: string]: string } = {
  nano: '192Mi',
  micro: '384Mi',
  small: '768Mi',
  medium: '1536Mi',
  large: '3Gi',
  xlarge: '6Gi',
  '2xlarge': '12Gi',
};

/** The number of members, and their memory where the values name a preset. */
export function members(translation: Translation): void {
  const count = translation.one('members');
  if (count) translation.set('members', Number(count.value), count);
  const replicas = translation.one('replicas');
  if (replicas) translation.set('members', Number(replicas.value) + 1, replicas);
  const quorum = Number(translation.get('failover.quorum'));
  if (quorum > 2 && quorum === Number(translation.get('members') ?? 3))
    translation.change(
      'failover.quorum',
      undefined,
      'if every Sentinel must agree, a failed master is never replaced, because the Sentinel in its pod is gone too',
    );
  const preset = translation.one('preset');
  const limit = PRESETS[String(preset?.value)];
  if (translation.get('resources.redis') !== undefined) {
    translation.addEntries(preset, {
      outcome: 'without effect',
      why: 'the chart ignores the preset where resources are given',
    });
  } else if (limit === undefined) translation.addEntries(preset, { outcome: 'default' });
  else translation.set('resources.redis.memoryLimit', limit, preset);
  for (const each of [translation.one('architecture'), translation.one('sentinel')]) {
    const isOther = each && !isOn(each.value) && each.value !== 'replication';
    if (!isOther) translation.addEntries(each, { outcome: 'default' });
    else
      translation.addEntries(each, {
        outcome: 'changed',
        why: 'every release has Sentinel, and members that replace each other',
      });
  }
}
