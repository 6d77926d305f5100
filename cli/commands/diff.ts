import { filenameOption, formatExamples, type Parent, type Runner } from '../command';
import { CommandError, exitCodeFor } from '../errors';
import { readManifests } from '../manifests';
import { diffCluster, diffFiles, formatDiff, formatScript } from '../operations/diff';

/** Shows what an apply would do. */
export function addDiff(parent: Parent, run: Runner): void {
  parent
    .command('diff')
    .summary('Show what applying a file would change')
    .description(
      'Show what applying a file would change, beginning with the downtime, the restarts, the ' +
        'risk to the data, and what clients may lose. Exits with code 0 if kubectl apply is enough, ' +
        'or 2 if the change is impossible, needs extra steps, puts data at risk, may remove ' +
        'something that clients use, or gets the verdict "read the warnings". Other warnings, such ' +
        'as those of synth, do not change the exit code.',
    )
    .usage('[options] [old] <new>')
    .argument(
      '[files...]',
      'release files, manifests, or directories of either: two to compare (old, then new), or ' +
        'one to compare with the cluster',
    )
    .option(
      '--allow-new',
      'confirm a first install, which diff cannot tell apart from a renamed release',
    )
    .option('--create-namespace', 'add a step that creates a missing namespace')
    .option(
      '--script',
      'print the steps as a shell script that needs only kubectl, and exit with 0 if there is one',
    )
    .addOption(filenameOption())
    .addHelpText(
      'after',
      formatExamples({
        'Compare with the cluster': 'diff release.yaml -n shop',
        'Compare the output of a cdk8s app with the cluster': 'diff dist',
        'Compare two files, as in a pull request': 'diff old.k8s.yaml redis.k8s.yaml',
        'Write the steps as a script, for CI to run': 'diff dist --script > steps.sh',
      }),
    )
    .action(
      run(async ({ kubectl, terminal }, given, { script, filename = [], ...options }) => {
        const files = [...given, ...filename];
        if (files.length < 1 || files.length > 2)
          throw new CommandError('diff needs one or two files or directories');
        const inputs = await Promise.all(
          files.map((file, index) =>
            readManifests(file, kubectl.flags.namespace, { isOld: index < files.length - 1 }),
          ),
        );
        terminal.warn(...inputs.flatMap(({ warnings }) => warnings));
        const oldInput = inputs.length === 2 ? inputs[0] : undefined;
        const newInput = inputs[inputs.length - 1];
        try {
          const comparison = oldInput
            ? diffFiles(oldInput, newInput)
            : await diffCluster(kubectl, newInput, options);
          if (script) return { output: formatScript(comparison, newInput) };
          return {
            output: formatDiff(comparison, newInput),
            code: exitCodeFor(comparison.findings),
          };
        } catch (error) {
          if (error instanceof CommandError) throw error;
          // In a hand-edited file, any field can have the wrong type.
          throw new CommandError(
            `cannot compare these manifests (${(error as Error).message}); check them with kubectl ` +
              'apply --dry-run=server',
          );
        }
      }),
    );
}
