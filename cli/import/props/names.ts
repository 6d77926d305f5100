// Chooses the release's name. hosts.ts works out what that changes for the chart's clients.

import { recommendedLabels } from '../../../lib/internal';
import { quoteForShell } from '../../command-lines';
import type { Chart } from '../charts';
import type { Conversion } from '../conversion';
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
 * Sets the release's name and namespace.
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
      `If the chart's objects are not named ${quoteForShell(oldName)}..., set ` +
        'fullnameOverride in the values and import again.',
    );
  if (!options.keepNames && !conversion.has('auth.fromSecret.secret'))
    conversion.removeUnusedProp('auth', 'the release uses a new Secret');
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

/** The props that the chart's labels are copied to, such as `pod.memberLabels`. */
function listLabelProps({ settings }: Conversion): string[] {
  const props = settings.flatMap(({ rule }) =>
    typeof rule !== 'string' && 'prop' in rule ? [rule.prop] : [],
  );
  return props.filter((prop) => /\b(labels|memberLabels)$/.test(prop));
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
