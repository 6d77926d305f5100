// `uninstall` keeps the members' PVCs, and records on them which settings wrote their data. When
// the release is installed again, `apply` and `diff` compare its settings with that record.

import { isOlder, parseVersion } from '../../lib/internal';
import type { Claim } from '../kube';
import { size } from '../units';
import { type RenderedRelease, toEngine } from './rendered-release';

/** On the PVCs that `uninstall` keeps: the settings that wrote their data, as JSON. */
export const DATA_ANNOTATION = 'cdk8s-redis-ha/data-settings';

/** The settings that decide whether a server can load existing files. */
export interface DataSettings {
  readonly engine: { readonly family: string; readonly version: string };
  /** In bytes; 0 for no limit. */
  readonly maxmemory: number;
  /** The settings that must stay the same, by their names in messages: `{ 'user ID': '999' }`. */
  readonly fixed: { readonly [name: string]: string };
}

export function readDataSettings({ engine, conf, pod }: RenderedRelease): DataSettings {
  return {
    engine: { family: String(engine.family), version: engine.version },
    maxmemory: conf.number('maxmemory') ?? 0,
    fixed: {
      persistence: conf.persistence,
      databases: String(conf.databases),
      modules: conf.values('loadmodule').join(', '),
      'disabled commands': conf.values('rename-command').join(', '),
      'user ID': String(pod.securityContext?.runAsUser ?? ''),
    },
  };
}

/**
 * How a release differs from the one that wrote the data on a PVC. A larger memory limit and an
 * upgrade are accepted. Any other change can be made safely only while the release is running.
 *
 * @returns the recorded settings that do not fit the release, such as `persistence: aof`;
 * undefined if the PVC has no record
 */
export function compareWithKeptData(
  release: RenderedRelease,
  { metadata }: Claim,
): string[] | undefined {
  const record = metadata.annotations?.[DATA_ANNOTATION];
  if (record === undefined) return undefined;
  const kept: DataSettings = JSON.parse(record);
  const wanted = readDataSettings(release);

  const mismatches: string[] = [];
  if (!isSameEngineOrUpgrade(kept.engine, release))
    mismatches.push(`${kept.engine.family} ${kept.engine.version}`);
  if (!hasRoom(kept.maxmemory, wanted.maxmemory))
    mismatches.push(`maxmemory ${size(kept.maxmemory)}`);
  for (const [name, value] of Object.entries(kept.fixed)) {
    if (value !== wanted.fixed[name]) mismatches.push(`${name}: ${value || 'none'}`);
  }
  return mismatches;
}

function isSameEngineOrUpgrade(kept: DataSettings['engine'], { engine }: RenderedRelease): boolean {
  if (kept.family !== String(engine.family)) return false;
  const isDowngrade = isOlder(parseVersion(engine.version), parseVersion(kept.version));
  return !isDowngrade && engine._canRead(toEngine(kept.family, kept.version));
}

/** Whether all data that fit under the old `maxmemory` fits under the new one. 0 is no limit. */
function hasRoom(oldLimit: number, newLimit: number): boolean {
  if (newLimit === 0) return true;
  return oldLimit > 0 && oldLimit <= newLimit;
}
