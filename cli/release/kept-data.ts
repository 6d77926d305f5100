import type { Claim } from '../kube';
import { size } from '../terminal';
import { type RenderedRelease, toEngine } from './rendered-release';

/** On the PVCs that `uninstall` keeps: the settings that wrote their data, as JSON. */
export const DATA_ANNOTATION = 'cdk8s-redis-ha/data-settings';

/** The settings that decide whether a server can load existing files. */
export function readDataSettings({ engine, conf, pod }: RenderedRelease) {
  return {
    engine: { family: String(engine.family), version: engine.version },
    maxmemory: conf.number('maxmemory') ?? 0,
    fixed: {
      persistence: conf.persistence,
      databases: conf.value('databases') ?? '16',
      modules: conf.values('loadmodule').join(', '),
      'disabled commands': conf.values('rename-command').join(', '),
      'user ID': String(pod.securityContext?.runAsUser ?? ''),
    },
  };
}

/**
 * How a release differs from the one that wrote the data on a PVC. Only a larger memory limit and
 * an upgrade are sure to work; other changes have steps that need a running release.
 *
 * @returns undefined if the PVC has no record
 */
export function compareWithKeptData(release: RenderedRelease, { metadata }: Claim) {
  const record = metadata.annotations?.[DATA_ANNOTATION];
  if (record === undefined) return undefined;
  const kept: ReturnType<typeof readDataSettings> = JSON.parse(record);
  const wanted = readDataSettings(release);
  const { family, version } = kept.engine;
  const line = (each: string) => each.split('.', 2).join('.');
  const isUpgrade =
    family === wanted.engine.family &&
    line(version).localeCompare(line(wanted.engine.version), 'en', { numeric: true }) <= 0 &&
    release.engine.canRead(toEngine(family, version));
  const hasRoom =
    wanted.maxmemory === 0 || (kept.maxmemory > 0 && kept.maxmemory <= wanted.maxmemory);
  const others = Object.entries(kept.fixed).filter(
    ([name, value]) => value !== Object(wanted.fixed)[name],
  );
  return [
    ...(isUpgrade ? [] : [`${family} ${version}`]),
    ...(hasRoom ? [] : [`maxmemory ${size(kept.maxmemory)}`]),
    ...others.map(([name, value]) => `${name}: ${value || 'none'}`),
  ];
}
