import { maintainedVersion } from '../../../lib/internal';
import type { Chart } from '../charts';
import type { ChartValue, Translation } from '../translation';
import { type Version, versionOf } from '../version';

/** The versions for values without one: they read the data of every older version of their family. */
const DEFAULT_VERSIONS = { redis: '8.6', valkey: '9.1' };

/** The server, its version and its image. */
export function engine(translation: Translation, { family, hasCustomImages }: Chart): void {
  const registry = translation.one('imageRegistry');
  const repository = translation.one('imageRepository');
  const tag = translation.one('imageTag');
  const digest = translation.one('imageDigest');
  const image = [registry, repository]
    .flatMap((each) => (each ? [String(each.value)] : []))
    .join('/');
  // redis-ha 2 has the whole image in one value.
  const [, path = '', inPath] = /^(.*?)(?::([^/:]+))?$/.exec(image) ?? [];
  const [, written = '', pinned = digest?.value] =
    /^([^@]*)@?(sha256:.*)?$/.exec(String(tag?.value ?? inPath ?? '')) ?? [];
  const isOfServer = /(^|[/-])(redis|valkey|docker\.io)$|^$/.test(path);
  const versioned = tag ?? (inPath === undefined ? undefined : repository);
  const names = [registry, repository].filter((each) => each !== versioned);
  const given = isOfServer ? versionOf(written) : undefined;
  const version = given && maintainedVersion(family, given.text);
  const isOfficial =
    /^(docker\.io\/?|public\.ecr\.aws\/docker\/)?(library\/redis|redis|valkey\/valkey)?$/.test(
      path,
    );
  const chosen = `${family} ${version ?? DEFAULT_VERSIONS[family]}`;

  if (hasCustomImages) bitnami(translation, registry, repository, digest);
  else if (isOfficial)
    for (const each of names) translation.addEntries(each, { outcome: 'default' });
  else if (given === undefined || version === given.text) {
    const reference = `${path}:${written || DEFAULT_VERSIONS[family]}${pinned === undefined ? '' : `@${pinned}`}`;
    translation.set('engine.fromImage', {
      image: reference,
      family,
      version: given?.text ?? DEFAULT_VERSIONS[family],
    });
    const why = given
      ? undefined
      : `the values do not tell the version: check that the registry has ${reference}`;
    for (const each of [registry, repository, tag, digest])
      translation.addEntries(each, { outcome: 'taken over', prop: 'engine', why });
    return;
  } else {
    const why = `the image has ${family} ${given.text}, which is too old: copy that of ${chosen} into your registry, and set engine.fromImage`;
    for (const each of names.length > 0 ? names : [repository])
      translation.addEntries(each, { outcome: 'not possible', why });
  }

  if (version === undefined) {
    translation.steps.push(
      `The values do not tell the version of the server, so the release has ${chosen}, which reads the data of every older version. If yours is newer, set engine.`,
    );
  }
  const prop = `engine.${family}`;
  if (isOfficial && !hasCustomImages && pinned !== undefined && version === given?.text) {
    translation.set(prop, { version: written, digest: pinned }, versioned, digest);
    return;
  }
  if (version !== undefined || versioned !== undefined || family === 'valkey')
    translation.set(prop, version ?? DEFAULT_VERSIONS[family]);
  if (!hasCustomImages)
    translation.addEntries(digest, {
      outcome: 'not possible',
      why: `the digest is not that of ${chosen}`,
    });
  if (given?.text === version && version !== undefined)
    translation.addEntries(versioned, { outcome: 'taken over', prop });
  else {
    translation.addEntries(versioned, {
      outcome: 'changed',
      prop,
      why: given ? newer(given, version) : 'the tag does not tell the version of the server',
    });
  }
}

/** Why the release has a newer version than the values. */
function newer({ text, major, minor }: Version, version = ''): string {
  if (version === `${major}.${minor}`)
    return `${text} lacks fixes for vulnerabilities; ${version} is the newest version of its line`;
  return `${text} gets no more fixes; ${version} does, and reads its data`;
}

/** The images of bitnami need the scripts of their chart. */
function bitnami(
  translation: Translation,
  registry: ChartValue | undefined,
  repository: ChartValue | undefined,
  digest: ChartValue | undefined,
): void {
  const isCopy =
    repository === undefined ||
    /^bitnami(legacy|secure)?\/(redis|valkey)$/.test(String(repository.value));
  const why =
    'the release runs the official image: those of bitnami need the scripts of their chart';
  if (isCopy) translation.addEntries(repository, { outcome: 'not needed', why });
  else
    translation.addEntries(repository, {
      outcome: 'not possible',
      why: `${why}; for an image of your own, built on the official one, set engine.fromImage`,
    });
  translation.addEntries(digest, { outcome: 'not needed', why });
  if (registry === undefined || registry.value === 'docker.io')
    translation.addEntries(registry, { outcome: 'default' });
  else if (isCopy && translation.get('imageRegistry') === undefined)
    translation.set('imageRegistry', registry.value, registry);
  else
    translation.addEntries(registry, {
      outcome: 'not possible',
      why: 'if the registry mirrors Docker Hub, set imageRegistry',
    });
}
