// What the benchmark runs: each interface, on an input that grows in one direction.

import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseAllDocuments, stringify } from 'yaml';

export const ROOT = join(__dirname, '..', '..');
/** Inside the package, so that the programs there can require it by its name. */
export const FOLDER = join(ROOT, 'build', 'bench');

export interface Case {
  readonly name: string;
  /** The usual size of the input. Without it, there is no input. */
  readonly usual?: number;
  /** Writes the input, and returns the command to measure. */
  prepare(size: number): string[];
}

const CLI = [process.execPath, join(ROOT, 'build/cli/main.js')];
const HELM = ['helm', 'template', 'redis', '--namespace=shop'];

const times = <T>(count: number, make: (index: number) => T) =>
  Array.from({ length: count }, (_, index) => make(index));

function save(name: string, text: string): string {
  writeFileSync(join(FOLDER, name), text);
  return name;
}

const releases = (count: number, props = {}) =>
  times(count, (index) => stringify({ name: `r${index}`, namespace: 'shop', ...props })).join(
    '---\n',
  );
const labels = (count: number) => Object.fromEntries(times(count, (index) => [`l${index}`, 'v']));
const withLabels = (count: number) => stringify({ labels: labels(count) });
const withUsers = (count: number) =>
  stringify({
    auth: {
      acl: { users: times(count, (index) => ({ name: `u${index}`, keys: [`${index}:*`] })) },
    },
  });
const bitnamiValues = (count: number) =>
  stringify({ sentinel: { enabled: true }, commonLabels: labels(count) });

function render(releaseFile: string): string {
  const options = { input: releaseFile, encoding: 'utf8', maxBuffer: 2 ** 28 } as const;
  return execFileSync(CLI[0], [CLI[1], 'synth', '-'], options);
}

function app(library: string, charts: string): Case['prepare'] {
  return (size) => {
    const rendered = parseAllDocuments(render('name: redis')).map((each) => each.toJS());
    const manifests = save('manifests.json', JSON.stringify(rendered));
    return [process.execPath, 'app.js', library, charts, String(size), manifests];
  };
}

function diff(convert: (releaseFile: string) => string): Case['prepare'] {
  return (size) => [
    ...CLI,
    'diff',
    save('old.yaml', convert(releases(size))),
    save('new.yaml', convert(releases(size, { redisConfig: { timeout: 900 } }))),
  ];
}

const synth = (make: (size: number) => string) => (size: number) => [
  ...CLI,
  'synth',
  save('release.yaml', make(size)),
];

const helm = (make: (size: number) => string) => (size: number) => [
  ...HELM,
  join(ROOT, 'chart'),
  `--values=${save('values.yaml', make(size))}`,
];

const playground = (kind: string, make: (size: number) => string) => (size: number) => [
  process.execPath,
  'playground.mjs',
  kind,
  save('pasted.yaml', make(size)),
];

const load = (name: string): Case => ({
  name: `require ${name}`,
  prepare: () => [process.execPath, '--eval', `require('${name}')`],
});

export const CASES: Case[] = [
  load('cdk8s-redis-ha'),
  load('cdk8s-plus-27'),
  { name: 'app, releases in one chart', usual: 1, prepare: app('ours', 'one') },
  { name: 'app, the same in cdk8s-plus-27', usual: 1, prepare: app('plus', 'one') },
  { name: 'app, a chart for each release', usual: 1, prepare: app('ours', 'many') },
  { name: 'app, the same in cdk8s-plus-27', usual: 1, prepare: app('plus', 'many') },
  { name: '--version', prepare: () => [...CLI, '--version'] },
  { name: 'docs', prepare: () => [...CLI, 'docs', 'operate'] },
  // It overwrites no file, so each run names a new one after its process.
  { name: 'init', prepare: () => ['sh', '-c', 'exec "$@" "$$.yaml"', 'sh', ...CLI, 'init'] },
  { name: 'synth, releases', usual: 1, prepare: synth(releases) },
  { name: 'synth, labels', usual: 30, prepare: synth(withLabels) },
  { name: 'synth, users', usual: 10, prepare: synth(withUsers) },
  { name: 'diff, releases in release files', usual: 1, prepare: diff((text) => text) },
  { name: 'diff, releases as manifests', usual: 1, prepare: diff(render) },
  {
    name: 'import, keys',
    usual: 30,
    prepare: (size) => [
      ...CLI,
      'import',
      save('values.yaml', bitnamiValues(size)),
      '--chart=bitnami/redis@22.0.7',
    ],
  },
  { name: 'helm template, labels', usual: 30, prepare: helm(withLabels) },
  { name: 'helm template, users', usual: 10, prepare: helm(withUsers) },
  { name: 'helm template, defaults', prepare: () => [...HELM, join(ROOT, 'chart')] },
  { name: 'playground, releases', usual: 1, prepare: playground('release', releases) },
  { name: 'playground, keys', usual: 30, prepare: playground('values', bitnamiValues) },
];

/** CloudPirates' Redis chart, with three members and Sentinel like ours. */
export const peerChart = (path: string): Case => ({
  name: 'helm template, CloudPirates',
  prepare: () => [
    ...HELM,
    path,
    '--set=architecture=replication,replicaCount=3,sentinel.enabled=true,metrics.enabled=true',
  ],
});
