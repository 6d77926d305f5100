import {
  dryRunOption,
  formatExamples,
  jsonOption,
  type Parent,
  type Runner,
  releaseArgument,
  yesOption,
} from '../command';
import { wrapped } from '../layout';
import { uninstallRelease } from '../operations/uninstall';
import { counted } from '../units';

/** Removes a release. */
export function addUninstall(parent: Parent, run: Runner): void {
  parent
    .command('uninstall')
    .summary('Remove a release, keeping its data by default')
    .description(`Delete all of a release's objects, including its Jobs and old ConfigMaps. The data
PVCs and the Secrets are kept, so applying the release again brings the data back.

--delete-data also deletes the members' PVCs, the Secrets that apply created, and the
TLS Secret that cert-manager issued for the release. It never deletes backups, Secrets that you
created, or Secrets that another workload in the namespace uses.`)
    .addArgument(releaseArgument())
    .option('--delete-data', 'also delete the data and generated Secrets')
    .addOption(jsonOption())
    .addOption(yesOption())
    .addOption(dryRunOption())
    .addHelpText(
      'after',
      formatExamples({
        'Remove the release, and keep its data': 'uninstall -n shop',
        'See what a complete removal would delete': 'uninstall -n shop --delete-data --dry-run',
      }),
    )
    .action(
      run(async (session, requestedName, { deleteData }) => {
        const result = await uninstallRelease(requestedName, deleteData === true, session);
        const { name, deleted, kept, outcome } = result;

        const lines: string[] = [];
        if (outcome === 'absent') lines.push(`${name} is already uninstalled.`);
        if (outcome === 'uninstalled') {
          lines.push(`${name} is uninstalled: ${counted(deleted.length, 'object')} deleted.`);
          if (!deleteData) lines.push('To bring it back with its data, apply its file.');
        }
        if (kept.length > 0)
          lines.push('Kept:', ...kept.map(({ object, reason }) => `  ${object}: ${reason}`));
        const text = lines.map((line) => `${line}\n`).join('');
        return {
          json: { deleted, kept, dryRun: session.dryRun },
          output: wrapped(text, session.terminal.columns),
        };
      }),
    );
}
