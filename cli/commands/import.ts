import { statSync } from 'node:fs';
import { basename } from 'node:path';
import { findRefusal } from '../../lib/internal';
import type { Command } from '../command';
import { CommandError } from '../errors';
import { checkOutput, readInput, writeOutput } from '../files';
import { CHARTS, importValues, printable, releaseFile, reportOf, typescriptApp } from '../import';

const FORMS: { readonly [form: string]: typeof releaseFile } = {
  file: releaseFile,
  typescript: typescriptApp,
};

/** Converts a chart's values into a release. */
export const importCommand: Command = {
  name: 'import',
  summary: 'Convert Helm chart values to a release file',
  description: `Convert Helm chart values to a release file, and report on standard error how each key was handled. The report marks a key as dangerous if the conversion could lose data or widen access. The exit code is 2 until you confirm each such key with --accept.

Charts: ${CHARTS.map(({ name }) => name).join(', ')}.`,
  usage: '[options] <values...>',
  arguments: {
    '[values...]':
      'values files (later files take precedence), a HelmRelease, an Application, or - for standard input',
  },
  options: {
    '--chart <name>':
      'the chart, optionally with its version, as in bitnami/redis@18.4.0 (default: detected from the keys)',
    '--names <which>': {
      description:
        'keep the Service names, Secret names and Sentinel master name of the chart (the default), or use new names',
      choices: ['keep', 'new'],
    },
    '--as <form>': { description: 'output format', choices: Object.keys(FORMS) },
    '--accept <key>': { description: 'accept a dangerous key; repeatable', repeatable: true },
    '-o, --output <file>': 'write the release to this new file',
    '--report <file>': 'write the report to this file',
  },
  examples: {
    'Convert the output of helm get values': 'import values.yaml --output release.yaml',
    'Write a cdk8s app instead': 'import values.yaml --as typescript --output main.ts',
  },
  run: async (files, options) => {
    if (files.length === 0)
      throw new CommandError('import needs a values file, such as from helm get values');
    const accepted = (options.accept ?? []) as string[];
    const imported = attempt(() =>
      importValues(
        files.map((file) => ({ name: basename(file), text: textOf(file) })),
        {
          chart: options.chart as string | undefined,
          keepNames: options.names !== 'new',
          namespace: options.namespace as string | undefined,
          accepted,
        },
      ),
    );
    const [text, report] = [FORMS[String(options.as ?? 'file')](imported), reportOf(imported)];
    const [releaseTo, reportTo] = [options.output, options.report] as (string | undefined)[];
    const asReport = {
      inputs: [...files, releaseTo ?? '-'],
      replaces: () => !/\.(ya?ml|json|ts)$/.test(reportTo ?? ''),
    };
    if (reportTo !== undefined) checkOutput(reportTo, asReport);
    if (releaseTo !== undefined)
      writeOutput(releaseTo, text, { inputs: files, replaces: (existing) => existing === text });
    if (reportTo !== undefined) writeOutput(reportTo, report, asReport);
    return {
      output: options.output === undefined ? text : '',
      stderr: options.report === undefined ? report : '',
      code: imported.entries.some(({ outcome }) => outcome === 'dangerous') ? 2 : 0,
    };
  },
};

function textOf(file: string): string {
  if (file !== '-' && statSync(file).isDirectory())
    throw new CommandError(
      `${file} is a folder: list its values files in the order that helm reads them`,
    );
  return readInput(file);
}

/** Reports a refusal as a user error. */
function attempt<T>(work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw findRefusal(error) ? new CommandError(printable((error as Error).message)) : error;
  }
}
