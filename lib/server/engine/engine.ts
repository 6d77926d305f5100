import { checkType, refuse } from '../../core';
import { officialImage } from './official-image';
import { suggestSuccessor } from './suggestions';
import {
  canReadFormat,
  compareLines,
  type EngineFeature,
  type EngineLine,
  familyLines,
  findLine,
  formatLine,
  isNewer,
  isOlder,
  type KnownVulnerability,
  MODULES_SINCE,
  NEWEST_REDIS_FORMAT_VALKEY_READS,
  newestLine,
  parseVersion,
  secureVersion,
  VERSIONED_DIRECTIVES,
  type Version,
  VULNERABILITIES,
} from './versions';

/** The server that an image contains. */
export enum EngineFamily {
  /** Redis: `redis-server` and `redis-cli`. */
  REDIS = 'redis',
  /** Valkey: `valkey-server` and `valkey-cli`. */
  VALKEY = 'valkey',
}

/** A custom Redis or Valkey image, and the server version in it. */
export interface EngineProps {
  /**
   * The image reference, with a tag or digest: `registry.example.com/redis@sha256:...`.
   *
   * @limit image
   */
  readonly image: string;
  /** The server in the image. Determines the binary names and the supported directives. */
  readonly family: EngineFamily;
  /**
   * The server version: `8.2` or `8.2.13`.
   *
   * The generated configuration depends on this version, not on the image tag. A version without a
   * patch level is treated as the latest patch release.
   *
   * @limit version
   * @constraint Redis 7.0 or newer, Valkey 7.2 or newer
   */
  readonly version: string;
}

/** A Redis or Valkey version and its container image. */
export class Engine {
  /**
   * The official Redis image, `docker.io/library/redis:<version>`.
   *
   * @param version an image tag that starts with the version: `8.2`, `8.2.13`, `8.2-alpine`
   * @param digest pins the image (`sha256:...`); `version` still determines the available features
   * @limit version: [version, officialTag], digest: digest
   * @throws if the version is invalid, older than 7.0 or was never released, or if the digest is
   * invalid or is used with a version that has no patch level
   * @example
   * new Redis(chart, 'redis', { engine: Engine.redis('8.2.13') });
   */
  public static redis(version: string, digest?: string): Engine {
    return new Engine({
      image: officialImage('redis', version, digest),
      family: EngineFamily.REDIS,
      version,
    });
  }

  /**
   * The official Valkey image, `docker.io/valkey/valkey:<version>`.
   *
   * @param version an image tag that starts with the version: `9.1`, `9.1.5`, `9.1-alpine`
   * @param digest pins the image (`sha256:...`); `version` still determines the available features
   * @limit version: [version, officialTag], digest: digest
   * @throws if the version is invalid, older than 7.2 or was never released, or if the digest is
   * invalid or is used with a version that has no patch level
   * @see https://valkey.io/topics/releases/
   * @example
   * new Redis(chart, 'redis', { engine: Engine.valkey('9.1.5') });
   */
  public static valkey(version: string, digest?: string): Engine {
    return new Engine({
      image: officialImage('valkey', version, digest),
      family: EngineFamily.VALKEY,
      version,
    });
  }

  /**
   * A custom image, for example from a private registry or with extra modules. Like the official
   * images, it must contain the Redis or Valkey binaries, and either BusyBox or these programs: sh,
   * coreutils, grep, sed, awk, flock, tar and find. Hardened images often lack some.
   *
   * @throws if the image has neither tag nor digest, the family is unknown, or the version is
   * invalid or too old
   * @example
   * new Redis(chart, 'redis', {
   *   engine: Engine.fromImage({
   *     image: 'registry.example.com/redis:8.2.13',
   *     family: EngineFamily.REDIS,
   *     version: '8.2.13',
   *   }),
   * });
   */
  public static fromImage(props: EngineProps): Engine {
    return new Engine(props);
  }

  /** The image of the containers that run a server, before `imageRegistry` is applied. */
  public readonly image: string;
  /** Redis or Valkey. */
  public readonly family: EngineFamily;
  /** The version as specified. Used as the `app.kubernetes.io/version` label. */
  public readonly version: string;
  /** The name of the server binary in the image. */
  public readonly server: string;
  /** The name of the command-line client in the image. */
  public readonly cli: string;

  private readonly parsedVersion: Version;

  private constructor(props: EngineProps) {
    checkType('EngineProps', 'engine', props);
    this.image = props.image;
    this.family = props.family;
    this.version = props.version;
    this.server = `${props.family}-server`;
    this.cli = `${props.family}-cli`;
    this.parsedVersion = parseVersion(props.version);
    checkNotTooOld(props.family, props.version);
  }

  /**
   * Whether this engine can load data written by another engine. A version newer than all known
   * versions is assumed to read every data format of its own family.
   *
   * @internal
   */
  public _canRead(other: Engine): boolean {
    return canReadFormat(this.readableFormats, other.writtenFormat);
  }

  /**
   * Whether this engine misreads some values that another engine wrote, although it knows their
   * format: see `misreadsBefore`. The versions with the fix convert such values, and older lines
   * do not.
   *
   * @internal
   */
  public _misreads(other: Engine): boolean {
    if (this.hasOwnListpacks) return !other.hasOwnListpacks;
    const isOlderLine =
      this.family === other.family && isOlder(this.parsedVersion, other.parsedVersion);
    return other.hasOwnListpacks && isOlderLine;
  }

  private get hasOwnListpacks(): boolean {
    const { patch } = this.parsedVersion;
    return patch !== undefined && patch < (this._line?.misreadsBefore ?? 0);
  }

  /**
   * Whether this version supports a directive in the release's `redis.conf`.
   *
   * @internal
   */
  public _supportsDirective(directive: string): boolean {
    const feature = VERSIONED_DIRECTIVES[directive];
    const isInAllVersions = feature === undefined;
    return isInAllVersions || this.hasFeature(feature);
  }

  /** The RDB format that the server writes, as a file header such as `REDIS0011`. */
  private get writtenFormat(): string {
    if (!this._isNewerThanKnown) return this.lineAtOrBefore.format;
    // Assume the highest possible format number. This server then reads all data of its family,
    // and no known server reads this server's data.
    return this.family === 'redis' ? 'REDIS9999' : 'VALKEY999';
  }

  /** The newest RDB format of each family that the server reads. */
  private get readableFormats(): string[] {
    const written = this.writtenFormat;
    // True for Redis, and for Valkey before 9.0, which still writes Redis's format.
    const writesRedisFormat = written.startsWith('REDIS');
    if (writesRedisFormat) return [written];
    // Later Valkey versions have their own format, such as `VALKEY080`, but still read the older
    // Redis formats.
    return [NEWEST_REDIS_FORMAT_VALKEY_READS, written];
  }

  /**
   * Redis and Valkey each have one known vulnerability in their TLS code (`VULNERABILITIES`).
   * Returns it, with the versions that fix it, if this version is affected, and otherwise
   * undefined. A version without a patch level is treated as the latest patch release.
   *
   * @internal
   */
  public get _knownVulnerability(): KnownVulnerability | undefined {
    if (this._isNewerThanKnown || this.hasVulnerabilityFix) return undefined;
    const patchedVersions = familyLines(this.family)
      .filter((line) => line.fixedIn !== undefined && !isOlder(line, this.parsedVersion))
      .map(secureVersion);
    return { ...VULNERABILITIES[this.family], patchedVersions };
  }

  private get hasVulnerabilityFix(): boolean {
    const fixedIn = this._line?.fixedIn;
    if (fixedIn === undefined) return false;
    const { patch } = this.parsedVersion;
    return patch === undefined || patch >= fixedIn;
  }

  /**
   * This version's release line, such as Redis 8.2 for 8.2.13; undefined if the library does not
   * know the line.
   *
   * @internal
   */
  public get _line(): EngineLine | undefined {
    return findLine(this.family, this.parsedVersion);
  }

  /**
   * The patch level; undefined for a version such as `8.2`.
   *
   * @internal
   */
  public get _patch(): number | undefined {
    return this.parsedVersion.patch;
  }

  /**
   * Whether the official image has modules.
   *
   * @internal
   */
  public get _hasModules(): boolean {
    return this.hasFeature({ family: 'redis', from: parseVersion(MODULES_SINCE) });
  }

  /**
   * Whether this version is newer than every line of its family that this library knows.
   *
   * @internal
   */
  public get _isNewerThanKnown(): boolean {
    return isNewer(this.parsedVersion, newestLine(this.family));
  }

  private hasFeature({ family, from, before }: EngineFeature): boolean {
    if (family !== this.family || isOlder(this.parsedVersion, from)) return false;
    return before === undefined || isOlder(this.parsedVersion, before);
  }

  /** The newest known line that is not newer than this version. */
  private get lineAtOrBefore(): EngineLine {
    const lines = familyLines(this.family);
    const candidates = lines.filter((line) => compareLines(line, this.parsedVersion) <= 0);
    return candidates[candidates.length - 1];
  }
}

function checkNotTooOld(family: EngineFamily, version: string): void {
  const [oldest] = familyLines(family);
  if (!isOlder(parseVersion(version), oldest)) return;
  refuse({
    prop: 'engine.version',
    reason: `${family} ${version} is too old: it cannot wait for its replicas when it stops`,
    got: version,
    allowed:
      `${family} ${formatLine(oldest)} or newer, as major.minor with an optional ` +
      'patch level and suffix',
    fix: `use ${suggestSuccessor(family, parseVersion(version))}`,
  });
}
