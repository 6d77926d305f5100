// Converts a volume with the TLS files, such as a projected one that combines cert-manager's Secret
// with trust-manager's ConfigMap.

import type { Conversion } from '../conversion';
import type { Setting } from '../settings';
import { isTree, toList, valueAt } from '../tree';

const PROP = 'tls.fromSecret';

/** A Secret or a ConfigMap in the volume. Without `items`, each of its keys is a file. */
interface Source {
  readonly kind: 'secret' | 'configMap';
  readonly name: string;
  readonly items: readonly unknown[];
}

/** The key from which a file of the volume comes. */
interface Origin extends Pick<Source, 'kind' | 'name'> {
  readonly key: string;
}

/** The table has copied the names of the files to the props of their keys. */
export function convertTlsVolume(conversion: Conversion, volume: Setting): void {
  const sources = listSources(volume.value);
  const secrets = sources.filter(({ kind }) => kind === 'secret');
  const fileName = (prop: string, fallback: string): string =>
    String(conversion.get(`${PROP}.${prop}`) ?? fallback);
  const certificate = findOrigin(secrets, fileName('certificateKey', 'tls.crt'));
  const privateKey = findOrigin(secrets, fileName('privateKeyKey', 'tls.key'));
  const ca = findOrigin(sources, fileName('caKey', 'ca.crt'));
  if (!certificate || !ca || certificate.name !== privateKey?.name) {
    conversion.reportDangerous(
      volume,
      'the release reads the certificate and its key from one Secret, and the CA from a Secret or ' +
        'a ConfigMap: set tls.fromSecret and its ca',
    );
    return;
  }
  conversion.set(`${PROP}.secret`, certificate.name, volume);
  conversion.set(`${PROP}.certificateKey`, certificate.key);
  conversion.set(`${PROP}.privateKeyKey`, privateKey.key);
  if (ca.kind === 'secret' && ca.name === certificate.name) {
    conversion.set(`${PROP}.caKey`, ca.key);
    return;
  }
  conversion.removeUnusedProp(`${PROP}.caKey`, `the key of this file is in ${PROP}.ca`);
  const { kind, name, key } = ca;
  const bundle =
    kind === 'secret' ? { fromSecret: { secret: name, key } } : { fromConfigMap: { name, key } };
  conversion.set(`${PROP}.ca`, bundle, volume);
}

function listSources(volume: unknown): Source[] {
  const parts = toList(valueAt(volume, 'projected.sources') ?? volume);
  const sources: Source[] = [];
  for (const part of parts) {
    for (const kind of ['secret', 'configMap'] as const) {
      const source = valueAt(part, kind);
      if (!isTree(source)) continue;
      const name = source.secretName ?? source.name;
      if (typeof name === 'string') sources.push({ kind, name, items: toList(source.items ?? []) });
    }
  }
  return sources;
}

/** Undefined if no source has the file, or if several might. */
function findOrigin(sources: readonly Source[], file: string): Origin | undefined {
  for (const { kind, name, items } of sources) {
    const item = items.find((candidate) => valueAt(candidate, 'path') === file);
    if (item !== undefined) return { kind, name, key: String(valueAt(item, 'key')) };
  }
  const whole = sources.filter(({ items }) => items.length === 0);
  if (whole.length !== 1) return undefined;
  return { kind: whole[0].kind, name: whole[0].name, key: file };
}
