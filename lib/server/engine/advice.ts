// Which engine version to use: the default, and the upgrade to suggest for an outdated one.
// A line is all versions with the same major and minor number, such as Redis 8.2.

import { IMAGES } from '../../core';
import { Engine } from './engine';
import { formatEngine, successorOf } from './suggestions';
import { formatLine, newestLine, parseVersion, securePatchLevel, secureVersion } from './versions';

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
      'this library knows, so its scripts may not work with it; upgrade the library, or try a ' +
      'failover and a restore before you rely on it'
    );
  }
  const problems: string[] = [];
  if (isEndOfLife(engine)) problems.push(describeEndOfLife(engine));
  if (isVulnerable(engine)) problems.push('has known vulnerabilities');
  if (problems.length === 0) return undefined;
  return `${family} ${version} ${problems.join(', and ')}; upgrade to ${suggestUpgrade(engine)}`;
}

/**
 * Suggests a supported, patched engine that can read the given engine's data: the latest security
 * patch of its own line, as long as that line is supported.
 *
 * @returns what the user should write, such as `Engine.redis('8.2.13')`
 */
export function suggestUpgrade(engine: Engine): string {
  const { family, version, _line: line } = engine;
  if (line === undefined || isEndOfLife(engine)) {
    return formatEngine(family, successorOf(family, parseVersion(version)));
  }
  return formatEngine(family, secureVersion(line));
}

function isEndOfLife(engine: Engine): boolean {
  const supportEnd = engine._line?.support;
  if (supportEnd === undefined) return false;
  if (supportEnd === 'ended') return true;
  // Dates in the form 2026-11-25 can be compared as strings.
  const [today] = new Date().toISOString().split('T');
  return supportEnd < today;
}

function describeEndOfLife({ _line: line }: Engine): string {
  const date = line?.support === 'ended' ? '' : ` on ${line?.support}`;
  const fixes = line?.fixedIn === undefined ? 'gets no' : 'may get no more';
  return `reached end of life${date} and ${fixes} security fixes`;
}

function isVulnerable(engine: Engine): boolean {
  return engine._knownVulnerability !== undefined || lacksSecurityPatch(engine);
}

function lacksSecurityPatch({ _line: line, _patch: patch }: Engine): boolean {
  if (line === undefined || patch === undefined) return false;
  return patch < (securePatchLevel(line) ?? 0);
}
