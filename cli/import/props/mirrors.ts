// A release has its own images in place of most of a chart's. If the values name a mirror for one
// of those, the nodes may reach no other registry, so the report tells the user.

import { applyMirror, IMAGES, maskPasswords } from '../../../lib/internal';
import { guide } from '../../command-lines';
import { printable } from '../../untrusted-text';
import type { Chart } from '../charts';
import type { Conversion } from '../conversion';
import { isOn, isTree, merge, nest, type Path, type Tree, toPath, valueAt } from '../tree';
import { DOCKER_HUB } from './engine';
import {
  FROM_DOCKER_HUB,
  findGlobalRegistry,
  GLOBAL_REGISTRY_KEY,
  isPublicRegistry,
} from './public-registry';

/** An image in a chart's values. */
interface ChartImage {
  readonly key: string;
  /** Empty if the values have none. */
  readonly registry: string;
  /** Empty if the values have none. It may begin with a host. */
  readonly repository: string;
}

/** One of a release's images. */
interface Replacement {
  readonly title: string;
  /** The prop that has the image, unless that is the default. */
  readonly prop: string;
  readonly defaultImage: string;
  /** The props that take a mirror. */
  readonly fix: string;
}

const SERVER: Replacement = {
  title: 'the server',
  prop: 'engine.fromImage.image',
  defaultImage: IMAGES.redis.repository,
  fix: 'imageRegistry or engine.fromImage',
};
const EXPORTER: Replacement = {
  title: 'the exporter',
  prop: 'metrics.image',
  defaultImage: IMAGES.exporter.repository,
  fix: 'metrics.image',
};
const PROXY: Replacement = {
  title: 'the proxy',
  prop: 'proxy.image',
  defaultImage: IMAGES.haproxy.repository,
  fix: 'proxy.image',
};

/** What the charts call an image, in any section. */
const IMAGE_KEYS = ['image', 'sysctlImage', 'redis_image'];
const EXPORTER_SECTION = /^(metrics|exporter)\./;
const SENTINEL_SECTION = /^(replica\.)?sentinel\./;
const PROXY_SECTION = /^(haproxy|sentinel\.masterProxy|sentinel\.masterService)\./;

/** The part of a name that a mirror leaves as it is: `/haproxy`, `/oliver006/redis_exporter`. */
const UPSTREAM_NAME = /(\/(library|valkey|bitnami\w*|oliver006|alpine|koalaman))?\/[^/]*$/;
/** A name without a host, such as `redis:8.2` or `bitnami/redis`. */
const NAME_WITHOUT_HOST = /^[^/]*$|^(?!localhost\/)[\w-]+\//;

/** CloudPirates' Redis chart does not apply the global registry to this image. */
const KEY_WITHOUT_GLOBAL = 'sentinel.masterService.image';

/** Adds a step for each mirror that an image of the chart has, and its replacement does not. */
export function warnAboutMirrors(conversion: Conversion, chart: Chart): void {
  const values = merge(...conversion.settings.map(({ key, value }) => nest(toPath(key), value)));
  const warnings: { key: string; text: string }[] = [];
  // The global registry also applies to the images that the values do not mention.
  if (isPublicRegistry(chart, findGlobalRegistry(conversion)))
    warnings.push({ key: GLOBAL_REGISTRY_KEY, text: FROM_DOCKER_HUB });
  for (const image of listImages(values)) {
    const text = findWarning(conversion, chart, image);
    if (text !== undefined) warnings.push({ key: image.key, text });
  }
  for (const [text, group] of Map.groupBy(warnings, (warning) => warning.text)) {
    const keys = group.map(({ key }) => key).join(', ');
    conversion.steps.push(printable(`${keys}: ${text}`));
  }
}

/** Undefined if the release needs no registry for this image that the chart did not need. */
function findWarning(conversion: Conversion, chart: Chart, image: ChartImage): string | undefined {
  const mirror = findMirror(resolveName(image, findGlobalRegistry(conversion)));
  const replacement = findReplacement(conversion, image);
  if (mirror === undefined || replacement === undefined) return undefined;
  if (isPublicRegistry(chart, mirror)) {
    const usesDockerHub = isPulledFrom(conversion, replacement, DOCKER_HUB[0]);
    return usesDockerHub ? FROM_DOCKER_HUB : undefined;
  }
  const keepsMirror = isPulledFrom(conversion, replacement, mirror);
  return keepsMirror ? undefined : describeLoss(replacement, mirror);
}

/** Leaves out the sections that have `enabled: false`. */
function listImages(section: Tree, sectionPath: Path = []): ChartImage[] {
  return Object.entries(section).flatMap(([name, value]) => {
    if (!isOn(valueAt(value, 'enabled') ?? true)) return [];
    const path = [...sectionPath, name];
    if (IMAGE_KEYS.includes(name)) return [parseImage(path.join('.'), value)];
    return isTree(value) ? listImages(value, path) : [];
  });
}

/** Charts take an image as one name, or as a map of its parts. */
function parseImage(key: string, value: unknown): ChartImage {
  const registry = valueAt(value, 'registry');
  const repository = isTree(value) ? value.repository : value;
  return { key, registry: String(registry ?? ''), repository: String(repository ?? '') };
}

/** The name that the chart pulls. Where the global registry applies, it wins over the image's. */
function resolveName({ key, registry, repository }: ChartImage, globalRegistry: unknown): string {
  const usesGlobal = globalRegistry !== undefined && key !== KEY_WITHOUT_GLOBAL;
  const prefix = usesGlobal ? globalRegistry : registry;
  return prefix === '' ? repository : `${prefix}/${repository}`;
}

/** `example.com/hub` for `example.com/hub/library/redis`. Undefined for Docker Hub. */
function findMirror(name: string): string | undefined {
  const [host] = name.split('/');
  if (NAME_WITHOUT_HOST.test(name) || DOCKER_HUB.includes(host)) return undefined;
  return name.replace(UPSTREAM_NAME, '');
}

/** Undefined if the release runs nothing in the image's place. */
function findReplacement(conversion: Conversion, { key }: ChartImage): Replacement | undefined {
  if (EXPORTER_SECTION.test(key)) return EXPORTER;
  if (SENTINEL_SECTION.test(key) && conversion.mode.name !== 'Sentinel') return undefined;
  if (PROXY_SECTION.test(key)) return conversion.get('proxy') ? PROXY : undefined;
  // Sentinel and the release's helpers run the server's image too.
  return SERVER;
}

function isPulledFrom(conversion: Conversion, replacement: Replacement, mirror: string): boolean {
  const registry = conversion.get('imageRegistry')?.toString();
  const image = String(conversion.get(replacement.prop) ?? replacement.defaultImage);
  return applyMirror(registry, image).startsWith(`${mirror}/`);
}

function describeLoss({ title, fix }: Replacement, mirror: string): string {
  return (
    `the release does not pull ${title}'s image from ${maskPasswords(mirror)}. If your nodes ` +
    `need that registry, set ${fix}: see ${guide('use-your-own-registry')}.`
  );
}
