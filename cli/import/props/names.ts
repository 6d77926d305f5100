// Chooses the release's name, and works out which names change for the chart's clients.

import { recommendedLabels } from '../../../lib/internal';
import { printable } from '../../text';
import type { Chart, Mode } from '../charts';
import type { Conversion } from '../conversion';
import { shellWord } from '../shell';
import { toPath } from '../tree';

/** What decides the names, besides the values. */
export interface NameOptions {
  /** The name of the Helm release. */
  readonly helmRelease?: string;
  readonly namespace?: string;
  /** The key of a subchart's section, which is its name or its alias. */
  readonly subchartKey?: string;
  /** Whether to keep the chart's object names, so that applications need no change. */
  readonly keepNames: boolean;
  /** Whether our Helm chart takes the place of the old one. */
  readonly adopt: boolean;
}

/** The charts cut their names to the length of a DNS label. */
const MAX_NAME_LENGTH = 63;

/**
 * Sets the release's name and namespace, and tells the user which names change for clients.
 *
 * @returns the prefix of the chart's object names
 */
export function convertNames(
  conversion: Conversion,
  { helmName }: Chart,
  options: NameOptions,
): string {
  const fullnameOverride = conversion.read('name');
  const nameOverride = conversion.read('nameOverride');
  const chartName = String(nameOverride?.value ?? options.subchartKey ?? helmName);
  const fullname = String(
    fullnameOverride?.value ?? defaultFullname(chartName, options.helmRelease),
  );
  const oldName = fullname.slice(0, MAX_NAME_LENGTH).replace(/-$/, '');
  const name = options.keepNames ? oldName : chooseNewName(oldName);
  conversion.set('name', name, fullnameOverride, nameOverride);
  conversion.set('namespace', conversion.get('namespace') ?? options.namespace);
  removeOwnLabels(conversion, name);

  const isOldNameGuessed = fullnameOverride === undefined && options.helmRelease === undefined;
  if (isOldNameGuessed)
    conversion.steps.push(
      `If the chart's objects are not named ${shellWord(oldName)}..., set fullnameOverride in ` +
        'the values and import again.',
    );
  const renames = listRenames(conversion, options, oldName, name);
  if (renames.length > 0)
    conversion.steps.push(printable(`Update clients that use these names: ${renames.join(', ')}.`));

  if (options.keepNames) keepMasterServiceName(conversion, options, oldName);
  else removeOldNames(conversion);
  return oldName;
}

/** Synth refuses a label that the release sets itself, even with the same value. */
function removeOwnLabels(conversion: Conversion, name: string): void {
  for (const prop of listLabelProps(conversion)) {
    for (const [key, value] of Object.entries(recommendedLabels(name))) {
      const path = [...toPath(prop), key];
      if (conversion.get(path) === value)
        conversion.removeUnusedProp(path, 'the release sets the same label');
    }
  }
}

/** The props that the chart's labels are copied to, such as `pod.labels`. */
function listLabelProps({ settings }: Conversion): string[] {
  const props = settings.flatMap(({ rule }) =>
    typeof rule !== 'string' && 'prop' in rule ? [rule.prop] : [],
  );
  return props.filter((prop) => toPath(prop).at(-1) === 'labels');
}

/** Helm's usual name: `<release>-<chart>`, or `<release>` if that contains the chart's name. */
function defaultFullname(chartName: string, releaseName?: string): string {
  if (releaseName === undefined) return chartName;
  return releaseName.includes(chartName) ? releaseName : `${releaseName}-${chartName}`;
}

/**
 * A name under which the release can run beside the chart: `redis` becomes `redis-ha`, and
 * `redis-ha` becomes `redis`.
 */
function chooseNewName(oldName: string): string {
  return oldName.endsWith('-ha') ? oldName.replace(/-ha$/, '') : `${oldName}-ha`;
}

/** The names that clients use and that change, each as `old -> new`. */
function listRenames(
  conversion: Conversion,
  { keepNames, adopt }: NameOptions,
  oldName: string,
  name: string,
): string[] {
  const renames: string[] = [];
  if (!keepNames) renames.push(describeNewHost(conversion.mode, oldName, name));
  if (!keepNames && conversion.mode.hasHeadlessService)
    renames.push(describeNewHeadlessHost(conversion.mode, oldName, name));
  // With several members, only the proxy has the Service <name>-master. With --adopt, that keeps
  // its old name.
  const isMasterServiceRenamed = conversion.get('proxy') !== undefined && !adopt;
  for (const [oldSuffix, newSuffix] of Object.entries(conversion.mode.renamedSuffixes)) {
    if (newSuffix === oldSuffix) continue;
    if (newSuffix === '-master' && !isMasterServiceRenamed) continue;
    renames.push(`${oldName}${oldSuffix} -> ${name}${newSuffix}`);
  }
  const masterName = conversion.get('masterName');
  if (!keepNames && masterName !== undefined) renames.push(`master name ${masterName} -> ${name}`);
  return renames;
}

/** The clients of a standalone server get the host that stays the same if the release grows. */
function describeNewHost(mode: Mode, oldName: string, name: string): string {
  if (mode.name !== 'standalone') return `${oldName} -> ${name}`;
  const suffix = mode.masterSuffix ?? '';
  return `${oldName}${suffix} -> ${name}-master`;
}

/** A standalone server's headless host takes writes. Ours would lead to replicas after a growth. */
function describeNewHeadlessHost(mode: Mode, oldName: string, name: string): string {
  const suffix = mode.name === 'standalone' ? '-master' : '-headless';
  return `${oldName}-headless -> ${name}${suffix}`;
}

/** Gives the master's Service the name that it has in the chart, if that is not <name>-master. */
function keepMasterServiceName(
  conversion: Conversion,
  { adopt }: NameOptions,
  oldName: string,
): void {
  const { mode } = conversion;
  const adoptsProxy = adopt && conversion.get('proxy') !== undefined;
  // The Service keeps a name such as valkey-primary in two cases: if it leads to an adopted proxy,
  // and if it leads to a standalone server, the only mode that has `masterSuffix`.
  const suffix = adoptsProxy ? findOldMasterSuffix(mode) : mode.masterSuffix;
  if (suffix && suffix !== '-master') conversion.set('services.master.name', oldName + suffix);
}

/** The chart's suffix that would otherwise be renamed to `-master`, such as `-primary`. */
function findOldMasterSuffix({ renamedSuffixes }: Mode): string | undefined {
  return Object.keys(renamedSuffixes).find((oldSuffix) => renamedSuffixes[oldSuffix] === '-master');
}

/** Removes the props that only served to keep the chart's names. */
function removeOldNames(conversion: Conversion): void {
  conversion.removeUnusedProp('masterName', 'with new names, the master name is the release name');
  if (conversion.get('auth.fromSecret.secret') === undefined)
    conversion.removeUnusedProp('auth', 'the release uses a new Secret');
}
