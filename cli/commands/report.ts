import { type Command, RELEASE_ARGUMENT } from '../command';
import { withSelectedCluster } from '../command-lines';
import { checkOutput, writeOutput } from '../files';
import { collectReport, createArchive } from '../operations/report';
import { findRelease } from '../release';
import { counted } from '../units';

/** Collects diagnostics for a bug report. */
export const report: Command = {
  name: 'report',
  summary: 'Write an archive for a bug report',
  description: `Write an archive of a release's versions, status, objects, events, INFO output and
logs. It changes nothing on the cluster.

The archive has no Secrets, no Redis data, and no logs from your own sidecars. The command reads
Secrets only so that it can redact any password that appears in a log. The archive does contain
names and addresses, so review it before you share it.`,
  arguments: RELEASE_ARGUMENT,
  options: { '-o, --output <file>': 'the archive (default: NAME-report-TIME.tar.gz)' },
  examples: { 'Write the archive to the current folder': 'report -n shop' },
  run: async ([name], { output }, { kubectl, terminal }) => {
    const release = await findRelease(kubectl, name);
    // For example 20261224T020010Z.
    const time = new Date().toISOString().replaceAll(/[-:]|\.\d+/g, '');
    const folder = `${release.name}-report-${time}`;
    const file = String(output ?? `${folder}.tar.gz`);
    checkOutput(file);
    const { files, missingCount } = await terminal.step('Collecting', (progress) =>
      // The archive is for others, so its advice names neither the context nor the kubeconfig.
      withSelectedCluster({}, () => collectReport(release, progress)),
    );
    const entries = new Map<string, string>();
    for (const [path, text] of files) entries.set(`${folder}/${path}`, text);
    writeOutput(file, await createArchive(entries));
    if (missingCount > 0)
      terminal.warn(
        `${counted(missingCount, 'part')} could not be read: see missing.txt in the archive.`,
      );
    return { output: `${file}\n` };
  },
};
