// A cdk8s app of a given size: `node app.js ours|plus one|many RELEASES [MANIFESTS.json]`.

import { readFileSync } from 'node:fs';
import { App, Chart } from 'cdk8s';

const [library, charts, releases, manifestsFile] = process.argv.slice(2);

/** Loads only the library that is measured. */
function loadLibrary(): (chart: Chart, name: string) => void {
  if (library === 'ours') {
    const { Redis }: typeof import('cdk8s-redis-ha') = require('cdk8s-redis-ha');
    return (chart, name) => new Redis(chart, name);
  }
  const { addPlusRelease }: typeof import('./plus') = require('./plus');
  const rendered = JSON.parse(readFileSync(manifestsFile, 'utf8'));
  return (chart, name) => addPlusRelease(chart, name, rendered);
}

const addRelease = loadLibrary();
const app = new App();
const sharedChart = charts === 'one' ? new Chart(app, 'all') : undefined;
for (let index = 0; index < Number(releases); index++)
  addRelease(sharedChart ?? new Chart(app, `chart${index}`), `r${index}`);
app.synth();
