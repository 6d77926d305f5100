import type { Chart } from '../charts';
import { shellWord } from '../terminal';
import type { Translation } from '../translation';

/** What a file tells about the release besides its values. */
export interface Names {
  /** The name of the Helm release. */
  readonly release?: string;
  readonly namespace?: string;
  /** The key of this chart's section in an umbrella chart's values. */
  readonly section?: string;
}

/**
 * The name of the release, by the rule of the charts: the name of the Helm release, followed by the chart's name,
 * unless the release name already contains that.
 *
 * @param keep whether the release has the names of the chart's objects, so that applications find them
 * @returns the name that the chart's objects begin with
 */
export function name(
  translation: Translation,
  { chart }: Chart,
  { release, namespace, section }: Names,
  keep: boolean,
): string {
  const full = translation.one('name');
  const override = translation.one('nameOverride');
  const part = String(override?.value ?? (/values/i.test(section ?? 'values') ? chart : section));
  const helm = release ?? part;
  const whole = String(full?.value ?? (helm.includes(part) ? helm : `${helm}-${part}`));
  const old = whole.slice(0, 63).replace(/-$/, '');
  translation.set('name', keep ? old : renamed(old), full, override);
  if (namespace !== undefined && translation.get('namespace') === undefined)
    translation.set('namespace', namespace);
  if (keep && full === undefined && release === undefined) {
    translation.steps.push(
      `The values do not tell the name of the objects. \`kubectl get services\` does: correct \`name\` if it is not ${shellWord(old)}.`,
    );
  }
  if (keep) return old;
  // The library's own names. A Secret of the user's own keeps its name and its key.
  const why = 'with --names new, clients ask for the name of the release';
  translation.drop('masterName', { outcome: 'not needed', why });
  if (translation.get('auth.fromSecret.secret') === undefined)
    translation.drop('auth.fromSecret.key', {
      outcome: 'not needed',
      why: 'the Secret is a new one',
    });
  return old;
}

/** Another name, so that both releases fit into one namespace. */
function renamed(old: string): string {
  return old.endsWith('-ha') ? old.slice(0, -'-ha'.length) : `${old}-ha`;
}
