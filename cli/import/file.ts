import * as yaml from 'yaml';
import { STRUCTS } from '../../imports/props';
import { defaultComment } from './default-comments';
import type { ImportedRelease } from './import';
import { wrapped } from './terminal';
import type { Path, Tree } from './tree';

/** The prop order of the reference documentation. */
const ORDER = ['name', 'namespace', ...Object.keys(STRUCTS.RedisProps)];

/** Sorts a release's props into reference order. */
export function ordered(release: Tree): Tree {
  return Object.fromEntries(
    Object.entries(release).sort(([one], [other]) => ORDER.indexOf(one) - ORDER.indexOf(other)),
  );
}

/** Renders the release file, with each chart default's comment shown once. */
export function releaseFile({ chart, release, entries }: ImportedRelease): string {
  const document = new yaml.Document(ordered(release));
  document.commentBefore = commentText(
    `Imported from ${chart.name} values. Settings with a comment are not in your values: ` +
      "they preserve the chart's defaults.",
    0,
  );
  const written = new Set<string>();
  for (const { isChartDefault, prop } of entries) {
    if (!isChartDefault || prop === undefined || written.has(defaultComment(prop))) continue;
    written.add(defaultComment(prop));
    comment(document, prop, defaultComment(prop));
  }
  const text = document.toString({ lineWidth: 0 });
  // The YAML library omits the final newline after an empty map.
  return text.endsWith('\n') ? text : `${text}\n`;
}

/** Writes a comment above the key at a path. */
function comment(
  document: { getIn(path: Path, keepScalar: boolean): unknown },
  path: Path,
  text: string,
): void {
  const parent = path.length === 1 ? document : document.getIn(path.slice(0, -1), true);
  const contents = yaml.isDocument(parent) ? parent.contents : parent;
  const pair = yaml.isMap(contents)
    ? contents.items.find(({ key }) => String(key) === path[path.length - 1])
    : undefined;
  if (yaml.isScalar(pair?.key)) pair.key.commentBefore = commentText(text, path.length - 1);
}

/** Wraps a comment at 80 columns, for a key that is nested `depth` levels deep. */
function commentText(text: string, depth: number): string {
  return wrapped(text, 78 - 2 * depth)
    .map((line) => ` ${line}`)
    .join('\n');
}
