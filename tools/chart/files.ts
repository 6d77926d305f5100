// The library's scripts, templates, alerts and dashboard, as the chart reads them.

import { type StringMap, textFile } from '../../lib/core';
import { type DashboardModel, renderDashboard } from '../../lib/metrics/dashboard';
import model from '../../lib/sentinel/monitoring/dashboard.json';
import { ALERTS } from '../../lib/sentinel/monitoring/manifests';
import singleServerModel from '../../lib/sentinel/monitoring/single-dashboard.json';
import { FIXED_FILES } from '../../lib/sentinel/scripts/files';
import { type FixedFile, SHARED_SCRIPTS } from '../../lib/server/scripts/files';

/** @param folder in lib/ */
const copy = (target: string, folder: string, names: string[]) =>
  Object.fromEntries(names.map((name) => [`${target}/${name}`, textFile(folder, name)]));

const listSources = (files: FixedFile[]) => files.map(({ name, source }) => source ?? name);

function dashboardTemplate(dashboard: DashboardModel): string {
  // Grafana's own placeholders have braces.
  const selected = { namespace: '@NAMESPACE@', release: '@NAME@' };
  return `${renderDashboard(dashboard, '@UID@', '@NAMESPACE@/@NAME@', selected)}\n`;
}

/** The files by their path in the chart. */
export function copyLibraryFiles(): StringMap {
  return {
    'files/dashboard.json': dashboardTemplate(model),
    'files/single-dashboard.json': dashboardTemplate(singleServerModel),
    'files/alerts.json': `${JSON.stringify(ALERTS, null, 2)}\n`,
    // A repository that holds a copy of the chart may well ignore `*.env`.
    'files/release-env.txt':
      textFile('server/scripts', 'shared.env') + textFile('sentinel/scripts', 'release.env'),
    ...copy('files', 'server/scripts', ['redis.conf']),
    ...copy('files', 'sentinel/scripts', ['sentinel.conf', 'users.acl']),
    ...copy('files', 'sentinel/proxy', ['haproxy.cfg', 'run-proxy.sh']),
    ...copy('files/scripts', 'server/scripts', listSources(SHARED_SCRIPTS)),
    ...copy('files/scripts', 'sentinel/scripts', listSources(FIXED_FILES)),
    ...copy('files/jobs', 'backup', [
      'job.sh',
      'backup.sh',
      'server.sh',
      'upload.sh',
      'expired.awk',
      'store.sh',
    ]),
    ...copy('files/jobs', 'sentinel/jobs', [
      'verify.sh',
      'verify-sentinels.sh',
      'single-topology.sh',
    ]),
  };
}
