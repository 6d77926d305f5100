import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { build } from 'esbuild';
import { CASES, type Case, FOLDER, peerChart, ROOT } from './cases';
import { measure, type Usage } from './measure';

const HELP = `npm run bench -- [options]

Prints the CPU time and the peak memory of each interface, for a usual input and for 10 and 100 times
as much. Run \`npm run build\` first, and nothing else meanwhile. It needs bash and helm.

  --only TEXT        only the rows whose names contain this text
  --runs NUMBER      the runs of which the median is taken; default: 3
  --peer-chart PATH  adds a row for CloudPirates' Redis chart, with its dependencies
`;

const FACTORS = [1, 10, 100];

const PLAYGROUND = `import { readFileSync } from 'node:fs';
globalThis.location = new URL('http://localhost');
const { convertRelease, convertValues } = await import('./engine.mjs');
const [kind, file] = process.argv.slice(2);
const text = readFileSync(file, 'utf8');
const fields = { chart: 'bitnami/redis', version: '22.0.7', section: '', namespace: '' };
const result =
  kind === 'values' ? convertValues(text, fields, []) : convertRelease(text, undefined, []);
if (!result.files['redis.k8s.yaml']) throw new Error(JSON.stringify(result.problems));
`;

async function buildPrograms(): Promise<void> {
  await build({
    entryPoints: ['app.ts', 'plus.ts'].map((file) => join(__dirname, file)),
    outdir: FOLDER,
    format: 'cjs',
  });
  const { bundle } = await import(join(ROOT, 'site/playground/bundle.js'));
  writeFileSync(join(FOLDER, 'engine.mjs'), await bundle());
  writeFileSync(join(FOLDER, 'playground.mjs'), PLAYGROUND);
}

function formatUsage({ seconds, megabytes }: Usage): string {
  const memory = megabytes === undefined ? '' : `, ${megabytes.toFixed(0)} MB`;
  return `${seconds.toFixed(2)} s${memory}`;
}

function printRow({ name, usual, prepare }: Case, runs: number): void {
  const cells = FACTORS.map((factor) => {
    if (usual === undefined && factor > 1) return '';
    return formatUsage(measure(prepare((usual ?? 1) * factor), FOLDER, runs));
  });
  console.log(`| ${[name, usual ?? '', ...cells].join(' | ')} |`);
}

async function main(): Promise<void> {
  const { values } = parseArgs({
    options: {
      only: { type: 'string', default: '' },
      runs: { type: 'string', default: '3' },
      'peer-chart': { type: 'string' },
      help: { type: 'boolean' },
    },
  });
  if (values.help) return console.log(HELP);

  const peers = values['peer-chart'] ? [peerChart(resolve(values['peer-chart']))] : [];
  mkdirSync(FOLDER, { recursive: true });
  await buildPrograms();
  console.log('| Interface | Usual size | Usual | ×10 | ×100 |\n|---|--:|--:|--:|--:|');
  for (const row of [...CASES, ...peers])
    if (row.name.includes(values.only)) printRow(row, Number(values.runs));
  rmSync(FOLDER, { recursive: true });
}

void main();
