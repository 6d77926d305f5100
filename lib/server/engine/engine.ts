import { checkType, refuse } from '../../core';
import { officialImage, PROPOSED } from './official-image';
import {
  DIRECTIVES,
  type EngineFeature,
  type EngineLine,
  familyLines,
  isOlder,
  type KnownVulnerability,
  NEWEST_OF_REDIS_IN_VALKEY,
  reads,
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
   * The server version: `8.2` or `8.2.11`. The generated configuration depends on this version, not
   * on the image tag. A version without a patch level is treated as the latest patch release.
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
   * @param version an image tag that starts with the version: `8.2`, `8.2.11`, `8.2-alpine`
   * @param digest pins the image (`sha256:...`); `version` still determines the available features
   * @limit version: [version, officialTag], digest: digest
   * @throws if the version is invalid, older than 7.0 or was never released, or if the digest is
   * invalid or is used with a version that has no patch level
   * @example
   * new Redis(chart, 'redis', { engine: Engine.redis('8.2.11') });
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
   * @param version an image tag that starts with the version: `9.1`, `9.1.3`, `9.1-alpine`
   * @param digest pins the image (`sha256:...`); `version` still determines the available features
   * @limit version: [version, officialTag], digest: digest
   * @throws if the version is invalid, older than 7.2 or was never released, or if the digest is
   * invalid or is used with a version that has no patch level
   * @see https://valkey.io/topics/releases/
   * @example
   * new Redis(chart, 'redis', { engine: Engine.valkey('9.1.4') });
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
   * images, it must contain the Redis or Valkey binaries and a shell.
   *
   * @throws if the image has neither tag nor digest, the family is unknown, or the version is
   * invalid or too old
   * @example
   * new Redis(chart, 'redis', {
   *   engine: Engine.fromImage({
   *     image: 'registry.example.com/redis:8.2.11',
   *     family: EngineFamily.REDIS,
   *     version: '8.2.11',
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

  private readonly parsed: Version;

  private constructor(props: EngineProps) {
    checkType('EngineProps', 'engine', props);
    this.image = props.image;
    this.family = props.family;
    this.version = props.version;
    this.server = `${props.family}-server`;
    this.cli = `${props.family}-cli`;
    this.parsed = parseVersion(props.family, props.version);
  }

  /**
   * Whether this engine can load data written by another engine. A version newer than all known
   * versions is assumed to read every data format of its own family.
   */
  public canRead(other: Engine): boolean {
    return reads(this.readable, other.readable[other.readable.length - 1]);
  }

  /**
   * Whether this version supports a directive in the release's `redis.conf`.
   *
   * @internal
   */
  public _knows(directive: string): boolean {
    const only = DIRECTIVES[directive];
    return only === undefined || this.has(only);
  }

  /**
   * The newest Redis and Valkey RDB formats that the server reads, as file headers such as
   * `REDIS0011`. It writes the last one.
   */
  private get readable(): string[] {
    const isUnknown = this._newestKnown !== undefined;
    const { writes } = this.closestLine;
    if (this.family === 'redis') return [isUnknown ? 'REDIS9999' : writes];
    const written = isUnknown ? 'VALKEY999' : writes;
    return written.startsWith('REDIS') ? [written] : [NEWEST_OF_REDIS_IN_VALKEY, written];
  }

  /**
   * This version's TLS vulnerability, and the versions that fix it. A version without a patch level
   * is treated as the latest patch release.
   *
   * @internal
   */
  public get _knownVulnerability(): KnownVulnerability | undefined {
    if (this._newestKnown !== undefined) return undefined;
    const { family, _patch: patch } = this;
    const fixedIn = this._line?.fixedIn;
    if (fixedIn !== undefined && (patch === undefined || patch >= fixedIn)) return undefined;
    return {
      ...VULNERABILITIES[family],
      fixed: familyLines(family).flatMap((each) =>
        each.fixedIn !== undefined ? [`${each.major}.${each.minor}.${each.fixedIn}`] : [],
      ),
    };
  }

  /**
   * This version's release line; undefined if the library does not know the line.
   *
   * @internal
   */
  public get _line(): EngineLine | undefined {
    const { major, minor } = this.parsed;
    return familyLines(this.family).find((line) => line.major === major && line.minor === minor);
  }

  /** @internal */
  public get _patch(): number | undefined {
    return this.parsed.patch;
  }

  /**
   * Whether the official image has modules.
   *
   * @internal
   */
  public get _hasModules(): boolean {
    return this.has({ family: 'redis', from: { major: 8, minor: 0 } });
  }

  /**
   * Whether it moves a range of slots in one step, rather than key by key.
   *
   * @internal
   */
  public get _migratesSlotsAtomically(): boolean {
    return (
      this.has({ family: 'redis', from: { major: 8, minor: 4 } }) ||
      this.has({ family: 'valkey', from: { major: 9, minor: 0 } })
    );
  }

  /**
   * The newest version that this library knows, if this version is newer.
   *
   * @internal
   */
  public get _newestKnown(): string | undefined {
    const [newest] = familyLines(this.family).slice(-1);
    return isOlder(newest, this.parsed) ? `${newest.major}.${newest.minor}` : undefined;
  }

  private has({ family, from, before }: EngineFeature): boolean {
    return (
      family === this.family &&
      !isOlder(this.parsed, from) &&
      (before === undefined || isOlder(this.parsed, before))
    );
  }

  /** The newest known line that is not newer than this version. */
  private get closestLine(): EngineLine {
    return familyLines(this.family)
      .filter((line) => !isOlder(this.parsed, line))
      .slice(-1)[0];
  }
}

function parseVersion(family: string, version: string): Version {
  const [oldest] = familyLines(family);
  const [major, minor, patch] = version.split('-')[0].split('.');
  const parsed = {
    major: Number(major),
    minor: Number(minor),
    patch: patch === undefined ? undefined : Number(patch),
  };
  if (!isOlder(parsed, oldest)) return parsed;
  return refuse({
    prop: 'engine.version',
    reason: `${family} ${version} is too old: it cannot wait for its replicas when it stops`,
    got: version,
    allowed:
      `${family} ${oldest.major}.${oldest.minor} or newer, as major.minor with an optional ` +
      'patch level and suffix',
    fix: `use ${PROPOSED[family]}`,
  });
}
