/**
 * The known release lines of Redis and Valkey. A line is all versions with the same major and minor
 * number, such as Redis 8.6. CONTRIBUTING.md says where to look up each fact.
 *
 * - Data formats: a server reads its own format and all older formats of its family. Valkey reads
 *   Redis formats up to 11 (RDB_FOREIGN_VERSION_MIN). Redis reads no VALKEY format.
 * - Vulnerabilities: Redis has CVE-2026-81934, a use-after-free in the list of TLS connections with
 *   pending data that allows remote code execution. The CVE record lists the fixed releases; 7.0
 *   and 8.0 have none. Valkey has CVE-2026-56684 in the same TLS code, exploitable by an
 *   authenticated client (GHSA-53mc-f3m3-99vh).
 */

/** A parsed version. `patch` is undefined if the version has no patch level. */
export interface Version {
  readonly major: number;
  readonly minor: number;
  readonly patch?: number;
}

/** A release line, such as Redis 8.6. */
export interface EngineLine {
  readonly family: string;
  readonly major: number;
  readonly minor: number;
  /** The data format that it writes, as the header of an RDB file: `REDIS0011`. */
  readonly format: string;
  /**
   * The first patch level without the family's TLS vulnerability (`VULNERABILITIES`): 16 in the
   * line 7.2 means 7.2.16. Undefined if the line has no fix.
   */
  readonly fixedIn?: number;
  /**
   * The last known patch level with security fixes of any kind, if there were more after `fixedIn`.
   *
   * @default - `fixedIn`
   */
  readonly securePatch?: number;
  /**
   * The last day for which security fixes are promised, though some may come later. It is `ended`
   * if an unknown day has passed, and undefined if none is published yet.
   */
  readonly support?: string;
  /**
   * The patch levels below this one encode a listpack entry of exactly 16,383 bytes, such as a
   * stream value of 16,378, unlike all other versions (redis#16099, valkey#4819).
   */
  readonly misreadsBefore?: number;
}

/** Each family's TLS vulnerability. A line has it in all patch levels before its `fixedIn`. */
export const VULNERABILITIES: {
  readonly [family: string]: { readonly name: string; readonly problem: string };
} = {
  redis: {
    name: 'CVE-2026-81934',
    problem: 'with TLS, any client that can reach a port may run code on the server',
  },
  valkey: {
    name: 'CVE-2026-56684',
    problem: 'with TLS, an authenticated client may run code on the server',
  },
};

/** The known vulnerability of a version. */
export interface KnownVulnerability {
  readonly name: string;
  readonly problem: string;
  /** The latest security patch of each line that has a fix, from this version's line on. */
  readonly patchedVersions: string[];
}

/** The newest Redis data format that Valkey reads. */
export const NEWEST_REDIS_FORMAT_VALKEY_READS = 'REDIS0011';

/**
 * The lines that this library supports, from the oldest to the newest of each family. They start at
 * Redis 7.0, which added the `shutdown-timeout` that a master's graceful shutdown relies on, and at
 * Valkey's first version, 7.2.
 */
export const LINES: readonly EngineLine[] = [
  { family: 'redis', major: 7, minor: 0, format: 'REDIS0010', support: 'ended' },
  {
    family: 'redis',
    major: 7,
    minor: 2,
    format: 'REDIS0011',
    fixedIn: 16,
    securePatch: 17,
    support: '2029-12-01',
  },
  {
    family: 'redis',
    major: 7,
    minor: 4,
    format: 'REDIS0012',
    fixedIn: 11,
    securePatch: 12,
    support: '2029-12-01',
  },
  { family: 'redis', major: 8, minor: 0, format: 'REDIS0012', support: '2026-12-01' },
  {
    family: 'redis',
    major: 8,
    minor: 2,
    format: 'REDIS0012',
    fixedIn: 9,
    securePatch: 13,
    support: '2030-09-01',
  },
  {
    family: 'redis',
    major: 8,
    minor: 4,
    format: 'REDIS0012',
    fixedIn: 6,
    securePatch: 10,
    support: '2026-08-10',
  },
  {
    family: 'redis',
    major: 8,
    minor: 6,
    format: 'REDIS0013',
    fixedIn: 6,
    securePatch: 10,
    support: '2026-11-25',
  },
  {
    family: 'redis',
    major: 8,
    minor: 8,
    format: 'REDIS0014',
    fixedIn: 2,
    securePatch: 6,
    support: '2027-01-29',
    misreadsBefore: 5,
  },
  {
    family: 'redis',
    major: 8,
    minor: 10,
    format: 'REDIS0015',
    fixedIn: 1,
    securePatch: 5,
    misreadsBefore: 4,
  },
  { family: 'redis', major: 8, minor: 12, format: 'REDIS0017', fixedIn: 0, securePatch: 2 },
  {
    family: 'valkey',
    major: 7,
    minor: 2,
    format: 'REDIS0011',
    fixedIn: 14,
    securePatch: 17,
    support: '2029-04-16',
  },
  {
    family: 'valkey',
    major: 8,
    minor: 0,
    format: 'REDIS0011',
    fixedIn: 10,
    securePatch: 14,
    support: '2027-09-15',
  },
  {
    family: 'valkey',
    major: 8,
    minor: 1,
    format: 'REDIS0011',
    fixedIn: 9,
    securePatch: 13,
    support: '2030-03-31',
  },
  {
    family: 'valkey',
    major: 9,
    minor: 0,
    format: 'VALKEY080',
    fixedIn: 5,
    securePatch: 9,
    support: '2028-10-21',
  },
  {
    family: 'valkey',
    major: 9,
    minor: 1,
    format: 'VALKEY080',
    fixedIn: 1,
    securePatch: 5,
    support: '2031-05-19',
    misreadsBefore: 3,
  },
  {
    family: 'valkey',
    major: 9,
    minor: 2,
    format: 'VALKEY081',
    fixedIn: 0,
    securePatch: 2,
    support: '2031-11-19',
  },
];

/** A feature that a family has from version `from` up to, but excluding, `before`. */
export interface EngineFeature {
  readonly family: string;
  readonly from: Version;
  readonly before?: Version;
}

/**
 * Directives in the release's `redis.conf` that exist only in these versions.
 *
 * The first two enable a feature with a bug: a replica runs its full sync over a second connection,
 * where it announces its pod IP instead of the configured address. The master then lists a replica
 * that does not exist. The release disables the feature in versions that may have the bug:
 * - Redis: on by default (src/config.c 8.0.2); redis#14728, fixed by redis#14729 (January 2026). An
 *   `8.x` image tag does not show whether it has the fix.
 * - Valkey: valkey#2338, fixed by valkey#2846 in 9.1.
 */
export const VERSIONED_DIRECTIVES: { readonly [directive: string]: EngineFeature } = {
  'repl-rdb-channel': { family: 'redis', from: { major: 8, minor: 0 } },
  'dual-channel-replication-enabled': {
    family: 'valkey',
    from: { major: 8, minor: 0 },
    before: { major: 9, minor: 1 },
  },
  // On by default from 8.12; the patches of older lines have it off (redis#15722, redis#15800).
  'cluster-bus-port-protected-mode': { family: 'redis', from: { major: 8, minor: 12 } },
  'availability-zone': { family: 'valkey', from: { major: 8, minor: 0 } },
};

/** The first Redis line whose official image has modules. */
export const MODULES_SINCE = '8.0';

/** The lines of one family, from the oldest to the newest. */
export function familyLines(family: string): EngineLine[] {
  return LINES.filter((line) => line.family === family);
}

/** The newest line of a family that this library knows. */
export function newestLine(family: string): EngineLine {
  const lines = familyLines(family);
  return lines[lines.length - 1];
}

/** A line's last known patch level with security fixes; undefined if the line has no fix. */
export function securePatchLevel(line: EngineLine): number | undefined {
  return line.securePatch ?? line.fixedIn;
}

/** The full version with all known security fixes, for a line that has them: `8.2.13`. */
export function secureVersion(line: EngineLine): string {
  return `${formatLine(line)}.${securePatchLevel(line)}`;
}

/** Parses a valid version, such as `8`, `8.2`, `8.2.13` or `8.2.13-alpine`. */
export function parseVersion(text: string): Version {
  const [numbers] = text.split('-');
  const [major, minor = 0, patch] = numbers.split('.').map(Number);
  return { major, minor, patch };
}

/** Formats a version without its patch level: `8.2`. */
export function formatLine({ major, minor }: Version): string {
  return `${major}.${minor}`;
}

/** Negative if `a` is on an older line than `b`, 0 if on the same line, and otherwise positive. */
export function compareLines(a: Version, b: Version): number {
  if (a.major !== b.major) return a.major - b.major;
  return a.minor - b.minor;
}

/** Whether a version belongs to an older line than another. Patch levels are ignored. */
export function isOlder(version: Version, than: Version): boolean {
  return compareLines(version, than) < 0;
}

/** Whether a version belongs to a newer line than another. Patch levels are ignored. */
export function isNewer(version: Version, than: Version): boolean {
  return compareLines(version, than) > 0;
}

/** The line that a version belongs to; undefined if this library does not know the line. */
export function findLine(family: string, version: Version): EngineLine | undefined {
  return familyLines(family).find((line) => compareLines(line, version) === 0);
}

/**
 * Whether a server can read a data format.
 *
 * @param readable the newest format that it reads per family, as file headers: `REDIS0011`
 */
export function canReadFormat(readable: readonly string[], header: string): boolean {
  const format = parseFormat(header);
  return readable
    .map(parseFormat)
    .some((newest) => newest.family === format.family && newest.version >= format.version);
}

/** Splits a file header: `REDIS0011` is version 11 of the family `REDIS`. */
function parseFormat(header: string): { family: string; version: number } {
  const family = header.replace(/\d+$/, '');
  return { family, version: Number(header.slice(family.length)) };
}
