// An imported release can also be installed with this project's Helm chart. With `--adopt`, that
// chart replaces the old one in a single `helm upgrade`, and takes over its names and its data.

import { LEFT_OUT, TYPES } from '../../tables/chart';
import { isTree, type Path, type Tree, toList, toTree, valueAt } from './tree';

/** The props of a release that our Helm chart does not support. */
export function listPropsNotInChart(release: Tree): string[] {
  // Only a RedisCluster has a `kind`, and our chart cannot install one.
  if (release.kind !== undefined) return [`kind: ${release.kind}`];
  return [...new Set(listLeftOutFields('RedisProps', release, []))];
}

/** The dotted paths of the fields that our chart lacks, in a struct or in a list of structs. */
function listLeftOutFields(type: string, value: unknown, parentPath: Path): string[] {
  const structs = toList(value).filter(isTree);
  const unsupportedFields = LEFT_OUT[type] ?? [];
  const paths: string[] = [];
  for (const [field, fieldValue] of structs.flatMap(Object.entries)) {
    const path = [...parentPath, field];
    const fieldType = TYPES[type]?.[field];
    if (unsupportedFields.includes(field)) paths.push(path.join('.'));
    else if (fieldType !== undefined)
      paths.push(...listLeftOutFields(fieldType.name, fieldValue, path));
  }
  return paths;
}

/** A message for each setting that our chart has, but refuses together with `adopt`. */
export function listAdoptObstacles(release: Tree): string[] {
  const { appendonly, save } = toTree(release.redisConfig);
  const obstacles: string[] = [];
  if (release.tls) obstacles.push('with TLS');
  if (valueAt(release, 'storage.emptyDir')) obstacles.push('without PVCs');
  if (appendonly === false && save === '""') obstacles.push('without persistence');
  return obstacles.map(
    (obstacle) => `adopt does not work ${obstacle}: import without it, and migrate or start empty.`,
  );
}

/**
 * Turns a release file into values for our Helm chart that adopt the old chart's data. It appends
 * `adopt: {}`, and for a subchart nests the result under its section, such as `redis:`.
 *
 * @param section the path of the subchart's section; empty if the chart is not a subchart
 */
export function formatAdoptValues(file: string, section: Path): string {
  if (section.length === 0) return `${file}adopt: {}\n`;
  const [key, ...rest] = section;
  return `${key}:\n${indent(formatAdoptValues(file, rest))}`;
}

/** Indents every line that is not empty. */
function indent(text: string): string {
  return text.replaceAll(/^.+/gm, (line) => `  ${line}`);
}
