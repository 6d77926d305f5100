// Converts a chart's image settings to the `engine` prop.

import { newestVersion } from '../../../lib/internal';
import type { Chart } from '../charts';
import type { Conversion } from '../conversion';
import type { Setting } from '../settings';

/** The settings that select the server's image. The values may have any of them, or none. */
interface ImageSettings {
  readonly registry?: Setting;
  readonly repository?: Setting;
  readonly tag?: Setting;
  readonly digest?: Setting;
}

/** The server's image, as far as the values describe it. */
interface Image {
  /** The repository without a tag, such as `bitnami/redis`; empty for the chart's default. */
  readonly repository: string;
  /** The tag, which may end in a digest: `8.2.1-alpine@sha256:...`. */
  readonly tag?: string;
  readonly family: string;
  /** The version in the tag, such as `8`, `8.2` or `8.2.1`; empty if it has none. */
  readonly tagVersion: string;
  /** The newest full version that the tag could mean: for `8.2`, the newest known 8.2.x. */
  readonly version: string;
}

/**
 * `redis`, `docker.io/valkey/valkey` or `public.ecr.aws/docker/library/redis`. It also matches an
 * empty name, which selects the chart's default image.
 */
const OFFICIAL_IMAGE =
  /^(docker\.io\/?|public\.ecr\.aws\/docker\/)?(library\/redis|redis|valkey\/valkey)?$/;
/** `bitnami/redis`, `bitnamilegacy/valkey` */
const BITNAMI_REPOSITORY = /^bitnami(legacy|secure)?\/(redis|redis-cluster|valkey)$/;
/** `mirror/redis` or `team-valkey`, but not `redis/redis-stack`. */
const SERVER_REPOSITORY = /(^|[/-])(redis|redis-cluster|valkey)$/;
/** The engine in the last part of a repository: `valkey` in `mirror/valkey-bundle`. */
const FAMILY_IN_REPOSITORY = /(redis|valkey)[^/]*$/;
/** A repository, and optionally a tag: `registry:5000/redis:8.2`. */
const REPOSITORY_AND_TAG = /^(.*?)(?::([^/:]+))?$/s;
/** Up to three numbers at the start of a tag: `8.2.1` in `v8.2.1-debian-12`. */
const VERSION_IN_TAG = /^v?(\d+(?:\.\d+){0,2})/;

export const DOCKER_HUB = ['docker.io', 'registry-1.docker.io'];

/**
 * Converts the server's image. The engine must read the chart's data, so a tag without a full
 * version becomes the newest version that it could mean.
 */
export function convertEngine(conversion: Conversion, chart: Chart): void {
  const settings: ImageSettings = {
    registry: conversion.read('imageRegistry'),
    repository: conversion.read('imageRepository'),
    tag: conversion.read('imageTag'),
    digest: conversion.read('imageDigest'),
  };
  const image = parseImage(settings, chart);
  const fullName = [settings.registry?.value, image.repository].filter(Boolean).join('/');
  if (chart.hasBitnamiImages) replaceWithOfficialImage(conversion, settings, image, chart);
  else if (OFFICIAL_IMAGE.test(fullName)) keepOfficialImage(conversion, settings, image);
  else keepOtherImage(conversion, settings, image, fullName);
}

function parseImage(settings: ImageSettings, chart: Chart): Image {
  // redis-ha 2 has the repository and the tag in one value.
  const reference = String(settings.repository?.value ?? '');
  const [, repository, inlineTag] = REPOSITORY_AND_TAG.exec(reference) ?? [];
  // A Redis chart can also run the Valkey image.
  const family = FAMILY_IN_REPOSITORY.exec(repository)?.[1] ?? chart.family;
  const tag = settings.tag ? toTag(settings.tag.value, family) : inlineTag;
  const tagVersion = findServerVersion(repository, tag);
  const isFullVersion = tagVersion.split('.').length === 3;
  const version = isFullVersion ? tagVersion : newestVersion(family, tagVersion);
  return { repository, tag, family, tagVersion, version };
}

function toTag(value: unknown, family: string): string {
  // YAML reads an unquoted 8.10 as 8.1, a version that Redis does not have.
  return value === 8.1 && family === 'redis' ? '8.10' : String(value);
}

/** The server's version in a tag; empty if the tag does not tell it. */
function findServerVersion(repository: string, tag = ''): string {
  // The tag of an image with another name, such as `redis/redis-stack`, need not be the server's
  // version.
  if (repository !== '' && !SERVER_REPOSITORY.test(repository)) return '';
  return VERSION_IN_TAG.exec(tag)?.[1] ?? '';
}

/** Bitnami's images depend on the chart's scripts, so only their version and mirror are kept. */
function replaceWithOfficialImage(
  conversion: Conversion,
  { registry, repository, tag, digest }: ImageSettings,
  image: Image,
  chart: Chart,
): void {
  const isCustomRepository = repository !== undefined && !BITNAMI_REPOSITORY.test(image.repository);
  const isMirror = registry !== undefined && !DOCKER_HUB.includes(String(registry.value));
  if (isCustomRepository) {
    conversion.reportDangerous(
      repository,
      'the release runs the official image: see engine.fromImage',
    );
    conversion.reportHarmless(registry, 'the release runs the official image');
  } else if (isMirror) {
    // If the values have `global.imageRegistry`, that has set the prop, and takes precedence.
    conversion.set('imageRegistry', conversion.get('imageRegistry') ?? registry.value, registry);
  }
  conversion.reportHarmless(digest, 'the release runs the official image');

  // Without a tag, the chart pulls its default version, from any of Bitnami's repositories.
  const isDefaultRepository = !isCustomRepository && image.family === chart.family;
  const isDefaultImage = isDefaultRepository && image.tag === undefined && digest === undefined;
  const canUseDefaultEngine = isDefaultImage && conversion.mode.defaultEngineReadsData;
  if (!canUseDefaultEngine) conversion.set(`engine.${image.family}`, image.version, tag);
}

/**
 * A digest is kept only with a full version, as in `8.2.1@sha256:...`. For `8.2@sha256:...`, import
 * picks the newest 8.2.x, which need not be the image with that digest.
 */
function keepOfficialImage(conversion: Conversion, settings: ImageSettings, image: Image): void {
  const { tag = '', family, tagVersion, version } = image;
  const [tagName, digest] = tag.split('@');
  const hasFullVersion = version === tagVersion;
  const isPinned = digest !== undefined && hasFullVersion;
  const engine = isPinned ? { version: tagName, digest } : version;
  conversion.set(`engine.${family}`, engine, settings.tag);
}

/** @param fullName the registry and the repository, as far as the values have them */
function keepOtherImage(
  conversion: Conversion,
  settings: ImageSettings,
  image: Image,
  fullName: string,
): void {
  const { repository, family, version } = image;
  const tag = image.tag ?? version;
  // A registry without a repository is a mirror of the official image.
  const officialRepository = family === 'redis' ? 'library/redis' : 'valkey/valkey';
  const name = repository === '' ? `${fullName}/${officialRepository}` : fullName;
  const fromImage = { image: `${name}:${tag}`, family: family.toUpperCase(), version };
  conversion.set(
    'engine.fromImage',
    fromImage,
    settings.registry,
    settings.repository,
    settings.tag,
  );
}
