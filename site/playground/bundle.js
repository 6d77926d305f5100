import { createRequire } from 'node:module';
import { base } from '../links.js';
import { examples, read, root } from '../repository.js';

// The bundle is built with the repository's own tools and dependencies, as the CLI is.
const require = createRequire(`${root}/`);

const CHART_EXAMPLES = ['bitnami-redis', 'redis-ha'];

/** The library, the importer and the examples, as one ES module for browsers. */
export async function bundle() {
  require('tsx/cjs');
  const EXAMPLES = {
    values: Object.fromEntries(
      CHART_EXAMPLES.map((name) => [name, read(`site/playground/examples/${name}.yaml`)]),
    ),
    release: Object.fromEntries(
      examples.map((name) => [
        name,
        read(`examples/${name}/release.yaml`).replace(/^# yaml-language-server.*\n/, ''),
      ]),
    ),
  };
  const { outputFiles, metafile } = await require('esbuild').build({
    ...require('./tools/playground/options').BROWSER_OPTIONS,
    plugins: [require('./tools/package/embed').embedFiles],
    absWorkingDir: root,
    entryPoints: ['site/playground/engine.cts'],
    define: {
      EXAMPLES: JSON.stringify(EXAMPLES),
      GUIDES_PATH: JSON.stringify(`${base}docs/how-to/`),
    },
    format: 'esm',
    minify: true,
    keepNames: true, // messages name classes
    metafile: true,
    write: false,
  });
  return (
    outputFiles[0].text + require('./tools/package/bundle').notices(Object.keys(metafile.inputs))
  );
}
