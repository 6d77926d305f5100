import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { refusalOf } from '../../lib/internal';
import { type Command, CommandError, type Options } from '../command';
import { CHARTS, importValues, printable, releaseFile, reportOf, typescriptApp } from '../import';

const FORMS: { readonly [form: string]: typeof releaseFile } = {
  file: releaseFile,
  typescript: typescriptApp,
};

/** Makes a release from the values of a chart. */
export const importCommand: Command = {
  usage:
    'import VALUES... [--chart NAME] [--names keep|new] [--namespace NAME] [--as file|typescript] [--accept KEY]',
  help: [
    'makes a release file from the values of a Helm chart, and reports to the standard error output what becomes of each key',
    'VALUES are files as Helm reads them: a later file overrides earlier ones; also a HelmRelease, an Application, or - for the standard input',
    `--chart    ${CHARTS.map(({ name }) => name).join(', ')}; also with the version: bitnami/redis@18.4.0; by default recognized by the keys`,
    '--names    keep: the names of the Services, the master and the Secret, so that applications change nothing; or new',
    '--namespace   the namespace of the release, if the values do not tell it',
    '--accept   a key that the report calls dangerous, as often as needed; the exit code is 2 until all are accepted',
    '--output FILE, --report FILE   write to files instead',
  ],
  options: {
    chart: { type: 'string' },
    names: { type: 'string' },
    namespace: { type: 'string' },
    as: { type: 'string' },
    accept: { type: 'string', multiple: true },
    output: { type: 'string', short: 'o' },
    report: { type: 'string' },
  },
  run: (files, options) => {
    if (files.length === 0)
      throw new CommandError('import needs a file with values, as helm get values writes it');
    const names = choice(options, 'names', ['keep', 'new']);
    const form = choice(options, 'as', Object.keys(FORMS));
    const accepted = (options.accept ?? []) as string[];
    const imported = attempt(() =>
      importValues(
        files.map((file) => ({ name: basename(file), text: textOf(file) })),
        {
          chart: options.chart as string | undefined,
          keepNames: names === 'keep',
          namespace: options.namespace as string | undefined,
          accepted,
        },
      ),
    );
    const [text, report] = [FORMS[form](imported), reportOf(imported)];
    if (options.output !== undefined) writeFileSync(String(options.output), text);
    if (options.report !== undefined) writeFileSync(String(options.report), report);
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
      `${file} is a folder: name the files with values in it, in the order in which helm reads them`,
    );
  const bytes = readFileSync(file === '-' ? 0 : file);
  // PowerShell writes `helm get values redis > values.yaml` in UTF-16.
  return bytes.toString(bytes[0] === 0xff && bytes[1] === 0xfe ? 'utf16le' : 'utf8');
}

function choice(options: Options, name: string, allowed: readonly string[]): string {
  const given = String(options[name] ?? allowed[0]);
  if (allowed.includes(given)) return given;
  throw new CommandError(`--${name} is ${allowed.join(' or ')}, not ${given}`);
}

/** A refusal is the user's to change. */
function attempt<T>(work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw refusalOf(error) ? new CommandError(printable((error as Error).message)) : error;
  }
}
