// Bitnami also published its images on public.ecr.aws. Values that name that registry look as if
// they had a mirror of Docker Hub, but the official images are not there under the same names. The
// release therefore pulls from Docker Hub, and the report says so.

import { guide } from '../../command-lines';
import type { Chart } from '../charts';
import type { Conversion } from '../conversion';
import { DOCKER_HUB } from './engine';

export const GLOBAL_REGISTRY_KEY = 'global.imageRegistry';

const PUBLIC_REGISTRY = /^public\.ecr\.aws(\/bitnami)?\/?$/;
const NO_MIRROR = 'public.ecr.aws is not a mirror';

/** The report's step for the keys that name the public registry. */
export const FROM_DOCKER_HUB =
  `${NO_MIRROR}, so the release's default images come from Docker Hub. If your nodes ` +
  `cannot reach it, set imageRegistry: see ${guide('use-your-own-registry')}.`;

/** Whether the chart pulls Bitnami's images from there. Other charts may use it as a mirror. */
export function isPublicRegistry({ hasBitnamiImages }: Chart, registry: unknown): boolean {
  return hasBitnamiImages === true && PUBLIC_REGISTRY.test(String(registry));
}

/** Gives the release its default images, if it would otherwise pull from the public registry. */
export function removePublicRegistry(conversion: Conversion, chart: Chart, adopt: boolean): void {
  if (!isPublicRegistry(chart, conversion.get('imageRegistry'))) return;
  conversion.removeUnusedProp('imageRegistry', NO_MIRROR);
  // Our Helm chart would otherwise fall back to the global registry, which a parent chart keeps.
  if (adopt && findGlobalRegistry(conversion) !== undefined)
    conversion.set('imageRegistry', DOCKER_HUB[0]);
}

export function findGlobalRegistry({ settings }: Conversion): unknown {
  return settings.find(({ key }) => key === GLOBAL_REGISTRY_KEY)?.value;
}
