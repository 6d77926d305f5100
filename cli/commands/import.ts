import { basename } from 'node:path';
import { Option } from '@commander-js/extra-typings';
import { findRefusal } from '../../lib/internal';
import type { CommandResult } from '../command';
import { collect, filenameOption, formatExamples, type Parent, type Runner } from '../command';
import { CommandError, ExitCode } from '../errors';
import { checkOutput, readInput, writeOutput } from '../files';
import {
  CHARTS,
  formatReport,
  formatTypescript,
  type HelmRelease,
  type ImportOptions,
  importRelease,
  needsDecision,
  readFiles,
} from '../import';
import { type HelmFlags, readHelmRelease } from '../kube';
import { VALUES_FILE } from '../release-file';
import type { Session } from '../session';
import { printable } from '../untrusted-text';

interface Options extends HelmFlags, Pick<ImportOptions, 'chart' | 'at' | 'adopt'> {
  readonly helm?: string;
  readonly names?: 'keep' | 'new';
  readonly as?: 'file' | 'typescript';
  readonly verbose?: boolean;
  readonly accept?: string[];
  readonly output?: string;
  readonly report?: string;
}

/** Converts a Helm release or a chart's values into a release file. */
export function addImport(parent: Parent, run: Runner): void {
  parent
    .command('import')
    .summary('Convert a Helm release or its values to a release file')
    .description(
      'Convert an installed Helm release, or the values of a chart, to a release file. The report ' +
        'on standard error lists what you must decide. The exit code is 2 if synth refuses a value, ' +
        'or until you confirm each dangerous key with --accept.\n\n' +
        `Charts: ${CHARTS.map(({ name }) => name).join(', ')}.`,
    )
    .usage('[options] (--helm <release> | <values...>)')
    .argument(
      '[values...]',
      'values files (later ones take precedence), a Flux HelmRelease, an Argo CD Application, ' +
        'or - for standard input',
    )
    .option('--helm <release>', 'ask helm for the chart, the names and the values of this release')
    .option('--chart <name>', 'the chart and its version: bitnami/redis@20.1.0, or redis-20.1.0')
    .option(
      '--at <path>',
      "the subchart's section in the values of an umbrella chart, such as redis",
    )
    .addOption(
      new Option(
        '--names <which>',
        "keep the chart's Service, Secret and master names, or use new ones (default: keep; " +
          'with --at, new)',
      ).choices(['keep', 'new']),
    )
    .option('--adopt', "write values for our Helm chart that take over Bitnami's names and data")
    .addOption(new Option('--as <form>', 'output format').choices(['file', 'typescript']))
    .option('--accept <key>', 'accept a dangerous key; repeatable', collect)
    .option('--verbose', 'report what became of every key')
    .option('-o, --output <file>', 'write the release to this new file')
    .option('--report <file>', 'write the report to this file')
    .addOption(filenameOption())
    .addHelpText(
      'after',
      formatExamples({
        'Convert an installed Helm release': 'import --helm redis -n shop --output release.yaml',
        'Convert a values file': 'import values.yaml --chart bitnami/redis@20.1.0',
        "Convert a subchart's values to a cdk8s app":
          'import app.yaml --at redis --chart redis-20.1.0 --as typescript',
      }),
    )
    .action(
      run((session, files, { filename = [], ...options }) =>
        importFiles([...files, ...filename], { ...options, ...session.kubectl.flags }, session),
      ),
    );
}

async function importFiles(
  files: readonly string[],
  options: Options,
  session: Session,
): Promise<CommandResult> {
  if (options.adopt && options.as === 'typescript')
    throw new CommandError('--adopt writes values for the Helm chart: leave out --as');
  if (options.helm !== undefined) await session.logIn();
  const imported = await convert(files, options);
  if (options.helm === undefined) checkNamespace(imported.release.namespace, options);
  const isTypescript = options.as === 'typescript';
  const text = isTypescript ? formatTypescript([imported.release]) : imported.file;
  const report = formatReport(imported, {
    isVerbose: options.verbose === true,
    isTypescript,
  });
  writeFiles({ text, report }, files, options);
  return {
    output: options.output === undefined ? text : '',
    stderr: options.report === undefined ? report : '',
    code: needsDecision(imported) ? ExitCode.NEEDS_ATTENTION : ExitCode.SUCCESS,
  };
}

/** Values can name a namespace of their own, as with `namespaceOverride`. */
function checkNamespace(imported: unknown, { namespace }: Options): void {
  if (namespace === undefined || imported === undefined || imported === namespace) return;
  throw new CommandError(
    printable(`the values set the namespace ${imported}, but --namespace is ${namespace}; omit it`),
  );
}

async function convert(files: readonly string[], options: Options) {
  try {
    return importRelease(await readSource(files, options), {
      ...options,
      keepNames: options.names === undefined ? undefined : options.names === 'keep',
      accepted: options.accept,
    });
  } catch (error) {
    // A refusal may quote a value from the input, which could contain control characters.
    if (findRefusal(error)) throw new CommandError(printable((error as Error).message));
    throw error;
  }
}

async function readSource(files: readonly string[], options: Options): Promise<HelmRelease> {
  if (options.helm === undefined && files.length > 0) {
    const inputs = files.map(async (file) => ({
      name: basename(file),
      text: await readInput(file, VALUES_FILE.maxLength),
    }));
    return readFiles(await Promise.all(inputs));
  }
  if (options.helm !== undefined && files.length === 0) {
    const { computedValues, ...release } = await readHelmRelease(options.helm, options);
    if (options.at === undefined) return { ...release, computedValues };
    // Redis is a subchart, and the default values of its parent chart configure it too.
    return { ...release, values: computedValues, hasParentValues: true };
  }
  throw new CommandError('import needs either --helm RELEASE or values files');
}

/** Writes the files that --output and --report name. It checks both before it writes one. */
function writeFiles(
  { text, report }: { text: string; report: string },
  inputs: readonly string[],
  options: Options,
): void {
  const releaseFile = options.output;
  const reportFile = options.report;
  // The report may overwrite an earlier report, but no file that is named like values or code.
  const looksLikeSource = /\.(ya?ml|json|ts)$/.test(reportFile ?? '');
  const reportOptions = {
    // Nor may it overwrite the release. Without --output, that goes to standard output, or `-`.
    inputs: [...inputs, releaseFile ?? '-'],
    mayOverwrite: () => !looksLikeSource,
  };
  if (reportFile !== undefined) checkOutput(reportFile, reportOptions);
  if (releaseFile !== undefined)
    writeOutput(releaseFile, text, { inputs, mayOverwrite: (existing) => existing === text });
  if (reportFile !== undefined) writeOutput(reportFile, report, reportOptions);
}
