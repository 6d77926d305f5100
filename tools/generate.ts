// `npm run generate [-- STAGE...]`: writes all generated files, or those of some stages.

import { fail, read, runOrExit, write } from './repository';

/** In order: a stage reads only the source and what earlier stages wrote. */
const STAGES: Record<string, () => unknown> = {
  assembly: () => import('./package/build-lib'),
  async props() {
    write('tables/generated/props.json', (await import('./props/props-types')).renderPropsTypes());
  },
  async schema() {
    write('release.schema.json', (await import('./props/release-schema')).renderReleaseSchema());
  },
  async dashboards() {
    const dashboards = await import('./monitoring/dashboard');
    write('lib/sentinel/monitoring/dashboard.json', dashboards.renderSentinelDashboard());
    write(
      'lib/sentinel/monitoring/single-dashboard.json',
      dashboards.renderSingleServerDashboard(),
    );
    write('lib/cluster/monitoring/dashboard.json', dashboards.renderClusterDashboard());
  },
  async engines() {
    write('docs/reference/engines.md', (await import('./docs/engines')).renderEngines());
  },
  async docs() {
    write('docs/reference/props.md', (await import('./docs/props')).renderProps());
    write('docs/reference/changes.md', (await import('./docs/changes')).renderChanges());
    write('docs/reference/cli.md', await (await import('./docs/cli')).renderCli());
  },
  chart: () => import('./chart/generate'),
  async api() {
    runOrExit('jsii-docgen/bin/jsii-docgen', '--submodule=root');
    write('API.md', (await import('./docs/api')).addTags(read('API.md')));
  },
};

async function generate(wanted: string[]) {
  const names = Object.keys(STAGES);
  const unknown = wanted.find((name) => !names.includes(name));
  if (unknown) fail(`There is no stage ${unknown}. Stages: ${names.join(', ')}`);
  const selected = wanted.length === 0 ? names : names.filter((name) => wanted.includes(name));
  for (const name of selected) {
    console.error(`Generating: ${name}`);
    await STAGES[name]();
    // The source imports generated files, so the next stage must load it anew.
    for (const file of Object.keys(require.cache))
      if (!file.includes('node_modules')) delete require.cache[file];
  }
}

generate(process.argv.slice(2));
