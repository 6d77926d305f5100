// Read from the repository. The bundled command line contains the values instead
// (tools/package/embed.ts), and the library does not use them.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';

const read = (path: string) => readFileSync(join(__dirname, '..', path), 'utf8');

/** The scripts that the command line prints, or sends to pods, which do not mount them. */
export const SCRIPTS = {
  'dump.sh': read('cli/topology/dump.sh'),
  'restore-mark.sh': read('cli/topology/restore-mark.sh'),
  'load.sh': read('cli/topology/sentinel/load.sh'),
  'replace.sh': read('cli/topology/sentinel/replace.sh'),
  'replace-files.sh': read('cli/topology/sentinel/replace-files.sh'),
  'gate.sh': read('cli/topology/cluster/gate.sh'),
  'distribute.sh': read('cli/topology/cluster/distribute.sh'),
  'distribute.lua': read('cli/topology/cluster/distribute.lua'),
  'large-key.lua': read('cli/topology/cluster/large-key.lua'),
  // For the user's shell.
  'steps.sh': read('cli/changes/steps.sh'),
  // The library's functions that those call.
  'group.sh': read('lib/server/scripts/group.sh'),
  'pieces.lua': read('lib/backup/pieces.lua'),
  'server.sh': read('lib/backup/server.sh'),
  'store.sh': read('lib/backup/store.sh'),
};
