import { printable } from '../../text';
import type { Chart } from '../charts';
import type { Conversion } from '../conversion';
import { shellWord } from '../text';

/** What decides the names, besides the values. */
export interface Names {
  /** The name of the Helm release. */
  readonly release?: string;
  readonly namespace?: string;
  /** The key of a subchart's section, which is its name or its alias. */
  readonly section?: string;
  /** Whether to keep the chart's object names, so that applications need no change. */
  readonly keepNames: boolean;
  /** Whether our Helm chart takes the place of the old one. */
  readonly adopt: boolean;
}

/**
 * Derives the release's name as the charts do: the Helm release name, followed by the chart name
 * unless it already contains that.
 *
 * @returns the prefix of the chart's object names
 */
export function convertNames(conversion: Conversion, { helmName }: Chart, names: Names): string {
  const { mode, steps } = conversion;
  const [full, override] = [conversion.one('name'), conversion.one('nameOverride')];
  const chart = String(override?.value ?? names.section ?? helmName);
  const release = names.release ?? chart;
  const whole = String(full?.value ?? (release.includes(chart) ? release : `${release}-${chart}`));
  const oldName = whole.slice(0, 63).replace(/-$/, '');
  const newName = oldName.endsWith('-ha') ? oldName.slice(0, -'-ha'.length) : `${oldName}-ha`;
  const name = names.keepNames ? oldName : newName;
  conversion.set('name', name, full, override);
  conversion.set('namespace', conversion.get('namespace') ?? names.namespace);
  if (full === undefined && names.release === undefined)
    steps.push(
      `If the chart's objects are not named ${shellWord(oldName)}..., set fullnameOverride in ` +
        'the values and import again.',
    );
  const hasProxy = conversion.get('proxy') !== undefined;
  const proxySuffix = Object.keys(mode.renamed).find((old) => mode.renamed[old] === '-master');
  const masterSuffix = names.adopt && hasProxy ? proxySuffix : mode.masterSuffix;
  const renamed = Object.entries(mode.renamed)
    .filter(([, suffix]) => suffix !== '-master' || (hasProxy && !names.adopt))
    .map(([oldSuffix, suffix]) => `${oldName}${oldSuffix} -> ${name}${suffix}`);
  if (!names.keepNames) {
    const masterName = conversion.get('masterName');
    renamed.unshift(`${oldName} -> ${name}`);
    if (masterName !== undefined) renamed.push(`master name ${masterName} -> ${name}`);
    conversion.drop('masterName', 'with new names, the master name is the release name');
    if (conversion.get('auth.fromSecret.secret') === undefined)
      conversion.drop('auth.fromSecret.key', 'the release uses a new Secret');
  } else if (masterSuffix) conversion.set('services.master.name', oldName + masterSuffix);
  if (renamed.length > 0)
    steps.push(printable(`Update clients that use these names: ${renamed.join(', ')}.`));
  return oldName;
}
