import { IMAGES } from '../../core';
import { Engine } from './engine';
import { familyLines } from './versions';

/** The default engine: the Redis line with extended support. */
export function defaultEngine(): Engine {
  return Engine.redis(IMAGES.redis.tag);
}

/** An engine's end-of-life date (or `ended` if undated); undefined while it is still supported. */
function endOfSupport(engine: Engine): string | undefined {
  const support = engine._line?.support;
  const today = new Date().toISOString().slice(0, 10);
  return support === 'ended' || (support !== undefined && support < today) ? support : undefined;
}

/** The line's latest known security release, if the engine is older than that. */
function missingSecurityPatch(engine: Engine): string | undefined {
  const { _line: line, _patch: patch } = engine;
  const secure = line?.securePatch ?? line?.fixedIn;
  if (line === undefined || patch === undefined || secure === undefined || patch >= secure)
    return undefined;
  return `${line.major}.${line.minor}.${secure}`;
}

/** The code for a supported, patched engine that can read this engine's data. */
export function suggestUpgrade(engine: Engine): string {
  const family = engine.family === 'valkey' ? 'valkey' : 'redis';
  const patched = endOfSupport(engine) === undefined ? missingSecurityPatch(engine) : undefined;
  const preferred = IMAGES[family].tag;
  const [newest] = familyLines(family).slice(-1);
  const otherLine = Engine[family](preferred).canRead(engine)
    ? preferred
    : `${newest.major}.${newest.minor}.${newest.securePatch ?? newest.fixedIn}`;
  const isDefaultLine = Engine[family](preferred)._line === engine._line;
  return `Engine.${family}('${(!isDefaultLine && patched) || otherLine}')`;
}

/** The synth warning for an unknown, end-of-life or unpatched version. */
export function engineWarning(engine: Engine): string | undefined {
  const { family, version, _newestKnown: newest } = engine;
  if (newest !== undefined)
    return (
      `${family} ${version} is newer than ${family} ${newest}, the newest version that ` +
      'this library knows; check that it exists'
    );
  const ended = endOfSupport(engine);
  const since = ended === 'ended' ? '' : ` on ${ended}`;
  const problems = [
    ended && `reached end of life${since} and gets no security fixes`,
    (engine._knownVulnerability ?? missingSecurityPatch(engine)) && 'has known vulnerabilities',
  ].filter(Boolean);
  if (problems.length === 0) return undefined;
  return `${family} ${version} ${problems.join(', and ')}; upgrade to ${suggestUpgrade(engine)}`;
}
