// Our readers and writers against the real kubectl and Helm, on generated words.

import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { run } from '../../../cli';
import { readFiles } from '../../../cli/import';
import { readManifests } from '../../../cli/manifests';
import { RELEASE_LABEL } from '../../../lib/internal';
import { HELMS } from '../../support/chart/helm';

const folder = mkdtempSync(join(tmpdir(), 'dialects-'));

function saved(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

const KNOWN_WORDS =
  'y Y n N yes Yes YES yEs no No NO on On ON oN off Off OFF true True TRUE tRue false False FALSE ' +
  '~ null Null NULL nULL 0400 0644 08 0o17 0O17 0x1F 0X1f 0b11 0B11 60_000 1:30 2027-01-05 1e3 ' +
  '1e999 .5 5. 8.10 .5_5 ._5 0xFFFFFFFFFFFFFFFFF 10.0.0.1 =';

/** Words that are numbers, or nearly so. */
const numeric = fc
  .tuple(
    fc.constantFrom('', '', '-', '+'),
    fc.constantFrom('', '', '0', '0o', '0O', '0x', '0X', '0b', '0B', '.', '_'),
    fc.string({ unit: fc.constantFrom(...'0011789_.eEf'), minLength: 1, maxLength: 5 }),
    fc.constantFrom('', '', '', 'e-2', 'E+1', ':30'),
  )
  .map((parts) => parts.join(''));

/** Each word bare and in quotes, and the forms of a map in which parsers differ. */
const formatBody = (words: string[]) => `words:
${words.map((word, index) => `  bare${index}: ${word}\n  quoted${index}: "${word}"`).join('\n')}
flow: { a: [yes, 0400, "no", ~], b: { c: 60_000 } }
keys: { y: a, off: b, 010: c }
first: &first { a: 1, b: 1 }
merged: { a: 0, <<: [*first, { b: 2, c: 2 }], c: 3 }
`;

/** JSON has no negative zero. */
const asJson = (value: unknown): unknown => JSON.parse(JSON.stringify(value));

/** The objects that kubectl reads from a file, without a cluster. */
function readWithKubectl(file: string) {
  const words = ['label', '--local', '--filename', file, 'unused-', '--output=json'];
  const stream = execFileSync('kubectl-offline', words, { encoding: 'utf8', maxBuffer: 2 ** 26 });
  return { stream, objects: stream.split(/^(?=\{)/m).map((text) => JSON.parse(text)) };
}

mkdirSync(join(folder, 'chart/templates'), { recursive: true });
saved('chart/Chart.yaml', 'apiVersion: v2\nname: echo\nversion: 1.0.0\n');
saved('chart/templates/values.yaml', 'values: {{ toJson .Values | b64enc }}\n');

/** The values that Helm reads from a file. */
function readWithHelm(program: string, text: string) {
  const words = ['template', join(folder, 'chart'), '--values', saved('values.yaml', text)];
  const output = execFileSync(program, words, { encoding: 'utf8' });
  return JSON.parse(atob(String(/^values: (.*)/m.exec(output)?.[1])));
}

let body: string;
let annotations: Record<string, string>;

beforeAll(async () => {
  const words = [
    ...new Set([...KNOWN_WORDS.split(' '), ...(await fc.sample(numeric, { numRuns: 1500 }))]),
  ];
  body = formatBody(words);
  annotations = Object.fromEntries(words.map((word, index) => [`word${index}`, word]));
});

test('a manifest means what it means to kubectl, and so does its JSON stream', async () => {
  const manifest = (name: string) =>
    `apiVersion: example.com/v1\nkind: Words\n` +
    `metadata: { name: ${name}, labels: { ${RELEASE_LABEL}: redis } }\n${body}`;
  const file = saved('manifests.yaml', `${manifest('a')}---\n${manifest('b')}`);
  const { stream, objects } = readWithKubectl(file);
  for (const path of [file, saved('stream.json', stream)])
    expect(asJson((await readManifests(path, undefined)).manifests)).toEqual(asJson(objects));
});

test('kubectl reads the texts that synth writes', async () => {
  const release = saved('release.yaml', JSON.stringify({ pod: { annotations } }));
  const { output = '' } = await run(['synth', release]);
  const { objects } = readWithKubectl(saved('redis.k8s.yaml', output));
  const { spec } = objects.find(({ kind }) => kind === 'StatefulSet');
  expect(spec.template.metadata.annotations).toMatchObject(annotations);
});

describe.each(HELMS)('%s', (program) => {
  test('values mean what they mean to Helm', () => {
    const { values } = readFiles([{ name: 'values.yaml', text: body }]);
    expect(asJson(values)).toEqual(asJson(readWithHelm(program, body)));
  });

  test('Helm reads the texts that import writes', async () => {
    const values = saved('old.yaml', JSON.stringify({ master: { podAnnotations: annotations } }));
    const { output = '' } = await run(['import', values, '--chart', 'bitnami/redis@20.1.0']);
    expect(readWithHelm(program, output).pod.memberAnnotations).toEqual(annotations);
  });
});
