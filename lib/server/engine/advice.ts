// Which engine version to use: the default, and the upgrade to suggest for an outdated one.
// A line is all versions with the same major and minor number, such as Redis 8.2.

import { IMAGES } from '../../core';
import { Engine } from './engine';
import { formatLine, newestLine, securePatchLevel, secureVersion } from './versions';

/** The default engine: the Redis line with extended support. */
export function defaultEngine(): Engine {
  return Engine.redis(IMAGES.redis.tag);
}

/** The synth warning for an unknown, end-of-life or unpatched version. */
export function engineWarning(engine: Engine): string | undefined {
  const { family, version } = engine;
  if (engine._isNewerThanKnown) {
    const newestKnown = formatLine(newestLine(family));
    return (
      `${family} ${version} is newer than ${family} ${newestKnown}, the newest version that ` +
      'this library knows; check that it exists'
    );
  }
  const problems: string[] = [];
  if (isEndOfLife(engine)) problems.push(describeEndOfLife(engine));
  if (isVulnerable(engine)) problems.push('has known vulnerabilities');
  if (problems.length === 0) return undefined;
  return `${family} ${version} ${problems.join(', and ')}; upgrade to ${suggestUpgrade(engine)}`;
}

/**
 * Suggests a supported, patched engine that can read the given engine's data.
 *
 * @returns what the user should write, such as `Engine.redis('8.2.11')`
 */
export function suggestUpgrade(engine: Engine): string {
  return `Engine.${engine.family}('${upgradeVersion(engine)}')`;
}

function upgradeVersion(engine: Engine): string {
  const { family } = engine;
  const defaultVersion = IMAGES[family].tag;
  const familyDefault =
    family === 'redis' ? Engine.redis(defaultVersion) : Engine.valkey(defaultVersion);

  // Prefer a patch release of the same line, as long as that line is supported: 7.4.12 for Redis
  // 7.4.2. The default line needs no such lookup, because the default version is its newest patch
  // release.
  const patchedVersion = missingSecurityPatch(engine);
  const isOnDefaultLine = engine._line === familyDefault._line;
  if (patchedVersion !== undefined && !isEndOfLife(engine) && !isOnDefaultLine) {
    return patchedVersion;
  }

  // The default cannot read the data of a line with a newer format. The newest line can.
  if (familyDefault._canRead(engine)) return defaultVersion;
  return secureVersion(newestLine(family));
}

function isEndOfLife(engine: Engine): boolean {
  const supportEnd = engine._line?.support;
  if (supportEnd === undefined) return false;
  if (supportEnd === 'ended') return true;
  // Dates in the form 2026-11-25 can be compared as strings.
  const [today] = new Date().toISOString().split('T');
  return supportEnd < today;
}

function describeEndOfLife(engine: Engine): string {
  const supportEnd = engine._line?.support;
  if (supportEnd === 'ended') return 'reached end of life and gets no security fixes';
  return `reached end of life on ${supportEnd} and gets no security fixes`;
}

function isVulnerable(engine: Engine): boolean {
  return engine._knownVulnerability !== undefined || missingSecurityPatch(engine) !== undefined;
}

/** The latest known security release of the engine's line, if the engine is older than that. */
function missingSecurityPatch(engine: Engine): string | undefined {
  const { _line: line, _patch: patch } = engine;
  if (line === undefined || patch === undefined) return undefined;
  const securePatch = securePatchLevel(line);
  if (securePatch === undefined || patch >= securePatch) return undefined;
  return secureVersion(line);
}
