import type { Chart } from '../charts';
import { shellWord } from '../terminal';
import type { Translation } from '../translation';

/** A file's metadata about the release, outside the values. */
export interface Names {
  /** The name of the Helm release. */
  readonly release?: string;
  readonly namespace?: string;
  /** The key of this chart's section in an umbrella chart's values. */
  readonly section?: string;
}

/**
 * Derives the release name as the charts do: the Helm release name, followed by the chart name
 * unless it already contains that.
 *
 * @param keep whether to keep the chart's object names, so that applications need no change
 * @returns the prefix of the chart's object names
 */
export function name(
  translation: Translation,
  { chart }: Chart,
  { release, namespace, section }: Names,
  keep: boolean,
): string {
  const full = translation.one('name');
  const override = translation.one('nameOverride');
  const isSubchart = !/values/i.test(section ?? 'values');
  const part = String(override?.value ?? (isSubchart ? section : chart));
  const helm = release ?? part;
  const whole = String(full?.value ?? (helm.includes(part) ? helm : `${helm}-${part}`));
  const old = whole.slice(0, 63).replace(/-$/, '');
  translation.set('name', keep ? old : renamed(old), full, override);
  if (namespace !== undefined && translation.get('namespace') === undefined)
    translation.set('namespace', namespace);
  if (full === undefined && release === undefined) {
    const advice = keep
      ? `correct \`name\` if it is not ${shellWord(old)}.`
      : `if the chart's name is not ${shellWord(old)}, set fullnameOverride to that name and ` +
        "import again. Otherwise, the release may replace the chart's objects.";
    translation.steps.push(
      `The values do not include the object names. Check \`kubectl get services\`, and ${advice}`,
    );
  }
  if (isSubchart) translation.steps.push(PARENT_VALUES, SUBCHART);
  if (keep) return old;
  // Use the library's default names. A user-provided Secret keeps its name and key.
  const why = 'with --names new, the master name is the release name';
  translation.drop('masterName', { outcome: 'not needed', why });
  if (translation.get('auth.fromSecret.secret') === undefined)
    translation.drop('auth.fromSecret.key', {
      outcome: 'not needed',
      why: 'the release uses a new Secret',
    });
  return old;
}

const PARENT_VALUES =
  "The parent chart's own values may enable a password, TLS or persistence, and import can't see " +
  'them. Unless this file includes them, import the output of `helm get values --all` instead.';

const SUBCHART =
  'The values are for a subchart. Do not uninstall the parent chart, or delete its Helm records ' +
  'or its other objects. Disable the subchart instead. Helm then deletes the Services and the ' +
  'Secret of the subchart, so import with --names new, and give the release its own Secret.';

/** A different name, so that both releases can share a namespace. */
function renamed(old: string): string {
  return old.endsWith('-ha') ? old.slice(0, -'-ha'.length) : `${old}-ha`;
}
