import { formatExamples, type Parent, type Runner, releaseArgument } from '../command';
import { withSelectedCluster } from '../command-lines';
import { checkOutput, writeOutput } from '../files';
import { collectReport, createArchive } from '../operations/report';
import { findRelease } from '../release';
import { counted } from '../units';

/** Collects diagnostics for a bug report. */
export function addReport(parent: Parent, run: Runner): void {
  parent
    .command('report')
    .summary('Write an archive for a bug report')
    .description(`Write an archive of a release's versions, status, objects, events, INFO output and
logs. It changes nothing on the cluster.

The archive has no Secrets, no Redis data, and no logs from your own sidecars. The command reads
Secrets only so that it can redact any password that appears in a log. The archive does contain
names and addresses, so review it before you share it.`)
    .addArgument(releaseArgument())
    .option('-o, --output <file>', 'the archive (default: NAME-report-TIME.tar.gz)')
    .addHelpText(
      'after',
      formatExamples({ 'Write the archive to the current folder': 'report -n shop' }),
    )
    .action(
      run(async ({ kubectl, terminal }, name, { output }) => {
        const release = await findRelease(kubectl, name);
        // For example 20261224T020010Z.
        const time = new Date().toISOString().replaceAll(/[-:]|\.\d+/g, '');
        const folder = `${release.name}-report-${time}`;
        const file = output ?? `${folder}.tar.gz`;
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
      }),
    );
}
