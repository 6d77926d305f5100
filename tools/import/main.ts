// `npm run import -- SOURCE`: updates the committed files that describe other software.

import { fail, runOrExit } from '../repository';
import { importKubernetes } from './kubernetes';
import { importServers } from './servers';

function importCrds() {
  const options = ['--language=typescript', '--no-save', '--no-check-upgrade'];
  for (const name of ['monitoring', 'certificate'])
    runOrExit('cdk8s-cli/bin/cdk8s', 'import', `imports/${name}.crd.yaml`, ...options);
}

const SOURCES: Record<string, () => unknown> = {
  crds: importCrds,
  kubernetes: importKubernetes,
  servers: importServers,
};

const [source] = process.argv.slice(2);
if (!(source in SOURCES)) fail(`Usage: npm run import -- ${Object.keys(SOURCES).join('|')}`);
SOURCES[source]();
