import { newestVersion } from '../../../lib/internal';
import type { Chart } from '../charts';
import type { Conversion } from '../conversion';

const OFFICIAL =
  /^(docker\.io\/?|public\.ecr\.aws\/docker\/)?(library\/redis|redis|valkey\/valkey)?$/;
const BITNAMI = /^bitnami(legacy|secure)?\/(redis|redis-cluster|valkey)$/;

/**
 * Converts the server's image. The engine must read the chart's data, so a tag without a full
 * version becomes the newest version that it could mean.
 */
export function convertEngine(conversion: Conversion, chart: Chart): void {
  const [registry, repository, tag, digest] = (
    ['imageRegistry', 'imageRepository', 'imageTag', 'imageDigest'] as const
  ).map((input) => conversion.one(input));
  // redis-ha 2 has the whole image in one value.
  const [, path, inlineTag] = /^(.*?)(?::([^/:]+))?$/s.exec(`${repository?.value ?? ''}`) ?? [];
  // A Redis chart can also run the Valkey image.
  const family = /(redis|valkey)[^/]*$/.exec(path)?.[1] ?? chart.family;
  // YAML reads an unquoted 8.10 as 8.1, a version that Redis does not have.
  const fullTag = tag?.value === 8.1 && family === 'redis' ? '8.10' : (tag?.value ?? inlineTag);
  const [label, pinned] = String(fullTag ?? '').split('@');
  // The tag of an image with another name need not be the server's version.
  const isServer = /(^|[/-])(redis|redis-cluster|valkey)$|^$/.test(path);
  const [, given = ''] = (isServer && /^v?(\d+(?:\.\d+){0,2})/.exec(label)) || [];
  const version = given.split('.').length === 3 ? given : newestVersion(family, given);
  const image = [registry?.value, path].filter(Boolean).join('/');

  if (chart.hasCustomImages) {
    if (repository && !BITNAMI.test(path))
      conversion.warn(repository, 'the release runs the official image: see engine.fromImage');
    else if (registry && !/^(registry-1\.)?docker\.io$/.test(String(registry.value)))
      conversion.set('imageRegistry', conversion.get('imageRegistry') ?? registry.value, registry);
    conversion.ignore(digest, 'the release runs the official image');
    if (conversion.mode.hasOlderServer && !repository && !tag && !digest) return;
  } else if (!OFFICIAL.test(image)) {
    const usual = family === 'redis' ? 'library/redis' : 'valkey/valkey';
    const reference = `${path ? image : `${image}/${usual}`}:${fullTag ?? version}`;
    const fromImage = { image: reference, family: family.toUpperCase(), version };
    conversion.set('engine.fromImage', fromImage, registry, repository, tag);
    return;
  }
  const isPinned = pinned !== undefined && version === given && !chart.hasCustomImages;
  const engine = isPinned ? { version: label, digest: pinned } : version;
  conversion.set(`engine.${family}`, engine, tag);
}
