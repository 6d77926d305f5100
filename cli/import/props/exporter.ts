import { EXPORTER, LOCAL_METRICS, METRICS_TLS, OPEN_METRICS } from '../charts/reasons';
import { synthesize } from '../synthesis';
import type { Translation } from '../translation';
import { isTree } from '../tree';
import { versionOf } from '../version';
import { flagsOf, linesOf } from './lines';
import { isLoopback } from './pods';
import { isSecret } from './secrets';

/** Converts the exporter's image and flags. */
export function exporter(translation: Translation): void {
  image(translation);
  options(translation);
}

/** The image, if it is redis_exporter 1.83 or newer: older ones serve key values to any scraper. */
function image(translation: Translation): void {
  const registry = translation.one('exporterRegistry');
  const repository = translation.one('exporterRepository');
  const tag = translation.one('exporterTag');
  const { major = 0, minor = 0 } = versionOf(String(tag?.value ?? '')) ?? {};
  const isKnown =
    /(^|\/)redis_exporter$/.test(String(repository?.value)) &&
    (major > 1 || (major === 1 && minor >= 83));
  const path = [registry, repository].flatMap((each) => (each ? [each.value] : [])).join('/');
  if (isKnown) translation.set('metrics.image', `${path}:${tag?.value}`, registry, repository, tag);
  else
    for (const each of [registry, repository, tag])
      translation.addEntries(each, { outcome: 'not needed', why: EXPORTER });
}

/** Converts the flags, given as a map (Bitnami and redis-ha) or a list. */
function options(translation: Translation): void {
  const all = translation
    .all('exporterArguments')
    .flatMap((chartValue) =>
      isTree(chartValue.value) ? linesOf(chartValue) : flagsOf(chartValue),
    );
  const taken: string[] = [];
  for (const { chartValue, part, name, args } of all) {
    const written = `--${name}${args === '' ? '' : `=${args}`}`;
    const refusal = synthesize({ metrics: { args: [written] } });
    if (name === 'web.listen-address' && isLoopback(args))
      translation.addEntries(chartValue, { part, outcome: 'dangerous', why: LOCAL_METRICS });
    else if (
      /^(basic-auth|web\.config|tls-server)/.test(name) &&
      (isSecret(name) || typeof refusal !== 'string')
    ) {
      const why =
        isSecret(name) || /^(basic-auth|tls-server-ca)/.test(name) ? OPEN_METRICS : METRICS_TLS;
      translation.addEntries(chartValue, { part, outcome: 'dangerous', why });
    } else if (typeof refusal !== 'string') {
      translation.addEntries(chartValue, {
        part,
        outcome: 'not needed',
        why: refusal.reason,
      });
    } else if (isSecret(name)) {
      const why =
        "passwords are never copied: put this password in a Secret, and set this option's environment variable in " +
        'metrics.env';
      translation.addEntries(chartValue, { part, outcome: 'not possible', why });
    } else {
      taken.push(written);
      const why = name.startsWith('check-')
        ? 'with ACL users, the exporter may only read the keys in metrics.readableKeys: list them there'
        : undefined;
      translation.addEntries(chartValue, {
        part,
        outcome: 'taken over',
        prop: 'metrics.args',
        why,
      });
    }
  }
  if (taken.length > 0) translation.set('metrics.args', taken);
}
