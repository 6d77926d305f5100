// How each example differs from a default release of the same name, to review what a change does to
// it. `npm test -- examples -u` accepts the change. main.test.ts has the default release itself, with
// its scripts, so the hashes are masked here.

import { ApiObject, Testing } from 'cdk8s';
import { difference } from 'es-toolkit/array';
import { parseAllDocuments, stringify } from 'yaml';
import { Redis, Review } from '../../../lib';
import { RELEASE_LABEL } from '../../../lib/internal';
import { createChart, type Manifest, ofKind } from '../../support';
import { all, examples } from '../../support/releases';

const HASH = /(?<=-config-|-proxy-|hash )[0-9a-f]{8}\b/g;

/** The objects as `Review` shows them, by titles such as `Service redis-0`. */
function review(objects: readonly Manifest[]): Map<string, Manifest> {
  const chart = createChart();
  for (const [index, object] of objects.entries()) new ApiObject(chart, String(index), object);
  const documents = parseAllDocuments(Review.yaml(chart).replaceAll(HASH, '<hash>'));
  const reviewed: Manifest[] = documents.map((document) => document.toJS());
  return new Map(reviewed.map((object) => [`${object.kind} ${object.metadata.name}`, object]));
}

function renderDefault(example: readonly Manifest[]): Manifest[] {
  const [{ metadata }] = ofKind(example, 'StatefulSet');
  const chart = createChart(metadata.namespace);
  new Redis(chart, String(metadata.labels?.[RELEASE_LABEL]));
  return Testing.synth(chart);
}

/** One line for each value, and for each line of a file: `.spec.ports[tcp-redis].port: 6379`. */
function flatten(value: unknown, path = ''): string[] {
  if (typeof value === 'string' && value.includes('\n'))
    return value.split('\n').flatMap((line) => (line === '' ? [] : `${path}: ${line}`));
  if (typeof value !== 'object' || value === null || Object.keys(value).length === 0)
    return [`${path}: ${JSON.stringify(value)}`];
  if (!Array.isArray(value))
    return Object.entries(value).flatMap(([key, field]) => flatten(field, `${path}.${key}`));
  if (!value.every((element) => element.name !== undefined))
    return value.flatMap((element, index) => flatten(element, `${path}[${index}]`));
  // By name, so that a new element does not change the paths of the others.
  return [
    `${path}: ${value.map(({ name }) => name).join(', ')}`,
    ...value.flatMap(({ name, ...fields }) => flatten(fields, `${path}[${name}]`)),
  ];
}

function listDifferences(before: Manifest, after: Manifest): string[] {
  const [oldLines, newLines] = [flatten(before), flatten(after)];
  return [
    ...difference(oldLines, newLines).map((line) => `  - ${line}`),
    ...difference(newLines, oldLines).map((line) => `  + ${line}`),
  ];
}

/** The first of numbered objects: `StatefulSet cache-shard0` for `StatefulSet cache-shard2`. */
const firstOfSeries = (title: string) => title.replaceAll(/\d+/g, '0');

test.each(all().filter(({ name }) => examples.includes(name)))('$name', ({ objects }) => {
  const [example, defaults] = [review(objects), review(renderDefault(objects))];
  const lines = difference([...defaults.keys()], [...example.keys()]).map(
    (title) => `Without ${title}`,
  );
  for (const [title, object] of example) {
    const usual = defaults.get(title);
    const first = example.get(firstOfSeries(title));
    if (usual !== undefined) {
      const differences = listDifferences(usual, object);
      if (differences.length > 0) lines.push(`Changed ${title}`, ...differences);
    } else if (first !== undefined && first !== object) {
      lines.push(`Added ${title}, like ${firstOfSeries(title)}`, ...listDifferences(first, object));
    } else {
      const yaml = stringify(object, { lineWidth: 0 }).trimEnd();
      lines.push(`Added ${title}`, yaml.replaceAll(/^(?=.)/gm, '  '));
    }
  }
  expect(lines.join('\n')).toMatchSnapshot();
});
