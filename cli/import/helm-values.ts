import { elementType, LEFT_OUT, TYPES, words } from '../../data/chart';
import { merge, type Path, type Tree, trees, valueAt } from './tree';

/** The settings of a release that our Helm chart does not have. */
export function listNotInChart(release: Tree): string[] {
  if (release.kind !== undefined) return [`kind: ${release.kind}`];
  return [...new Set(listLeftOut('RedisProps', release, []))];
}

function listLeftOut(type: string, value: unknown, above: Path): string[] {
  return trees([value].flat())
    .flatMap(Object.entries)
    .flatMap(([key, below]) => {
      const path = [...above, key];
      if (words(LEFT_OUT[type]).includes(key)) return path.join('.');
      const field = TYPES[type]?.[key];
      return typeof field === 'string' ? listLeftOut(elementType(field), below, path) : [];
    });
}

/** The settings that the chart has, but refuses together with `adopt`. */
export function listAdoptObstacles(release: Tree): string[] {
  const { appendonly, save } = merge(release.redisConfig);
  return Object.entries({
    'with TLS': release.tls,
    'without PVCs': valueAt(release, 'storage.emptyDir'),
    'without persistence': appendonly === false && save === '""',
  })
    .filter(([, applies]) => applies)
    .map(([when]) => `adopt does not work ${when}: import without it, and migrate or start empty.`);
}

/** Turns a release file into the values for a swap, in a subchart's section if there is one. */
export function formatSwapValues(file: string, section: Path): string {
  return section.reduceRight(
    (text, key) => `${key}:\n${text.replaceAll(/^(?=.)/gm, '  ')}`,
    `${file}adopt: {}\n`,
  );
}
