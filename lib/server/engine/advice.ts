import { IMAGES } from '../../core';
import { Engine } from './engine';
import { newestLine, securePatchLevel, secureVersion } from './versions';

/** The default engine: the Redis line with extended support. */
export function defaultEngine(): Engine {
  return Engine.redis(IMAGES.redis.tag);
}

/** The synth warning for an unknown, end-of-life or unpatched version. */
export function engineWarning(engine: Engine): string | undefined {
  const { family, version, _newestKnown: newestKnown } = engine;
  if (newestKnown !== undefined) {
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

/** The code for a supported, patched engine that can read this engine's data. */
export function suggestUpgrade(engine: Engine): string {
  return `Engine.${engine.family}('${upgradeVersion(engine)}')`;
}

function upgradeVersion(engine: Engine): string {
  const { family } = engine;
  const defaultVersion = IMAGES[family].tag;
  const familyDefault = Engine[family](defaultVersion);

  // Stay on a line that is still supported. On the default line, the default version is the newest.
  const patch = missingSecurityPatch(engine);
  const isOnDefaultLine = engine._line === familyDefault._line;
  if (patch !== undefined && !isEndOfLife(engine) && !isOnDefaultLine) return patch;

  if (familyDefault.canRead(engine)) return defaultVersion;
  return secureVersion(newestLine(family));
}

function isEndOfLife(engine: Engine): boolean {
  const support = engine._line?.support;
  if (support === undefined) return false;
  if (support === 'ended') return true;
  const today = new Date().toISOString().slice(0, 10);
  return support < today;
}

function describeEndOfLife(engine: Engine): string {
  const support = engine._line?.support;
  if (support === 'ended') return 'reached end of life and gets no security fixes';
  return `reached end of life on ${support} and gets no security fixes`;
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
