import { stringify } from 'yaml';
import { dangerousKeys, imported } from '../../../support/import';

const importVolume = (volume: object, more: object = {}) =>
  imported(stringify({ tls: { enabled: true, volume, ...more } }), { chart: 'valkey-io/valkey' });

const projected = (...sources: object[]) => ({ projected: { sources } });
const PAIR = [
  { key: 'tls.crt', path: 'server.crt' },
  { key: 'tls.key', path: 'server.key' },
];
const CERTIFICATE = { secret: { name: 'cert', items: PAIR } };
const BUNDLE = { name: 'trust', items: [{ key: 'bundle.pem', path: 'ca.crt' }] };
const KEYS = { secret: 'cert', certificateKey: 'tls.crt', privateKeyKey: 'tls.key' };

test.each<[string, object, object, object?]>([
  [
    'a ConfigMap',
    projected(CERTIFICATE, { configMap: BUNDLE }),
    { ...KEYS, ca: { fromConfigMap: { name: 'trust', key: 'bundle.pem' } } },
  ],
  [
    'another Secret',
    projected({ secret: BUNDLE }, CERTIFICATE),
    { ...KEYS, ca: { fromSecret: { secret: 'trust', key: 'bundle.pem' } } },
  ],
  [
    'a whole ConfigMap',
    projected(CERTIFICATE, { configMap: { name: 'trust' } }),
    { ...KEYS, ca: { fromConfigMap: { name: 'trust', key: 'root.pem' } } },
    { caPublicKey: 'root.pem' },
  ],
  [
    'the same Secret',
    { secret: { secretName: 'cert' } },
    { secret: 'cert', certificateKey: 'server.crt', privateKeyKey: 'server.key', caKey: 'ca.crt' },
  ],
])('a volume with the CA in %s is converted', (_, volume, fromSecret, more = {}) => {
  const result = importVolume(volume, more);
  expect(result.release.tls).toEqual({ fromSecret });
  expect(result.refusals).toEqual([]);
  expect(dangerousKeys(result).filter((key) => key.startsWith('tls'))).toEqual([]);
});

test.each<[string, object]>([
  ['a CSI volume', { csi: { driver: 'csi.cert-manager.io' } }],
  ['a volume without the CA', projected(CERTIFICATE)],
  ['two whole objects', projected({ secret: { name: 'cert' } }, { configMap: { name: 'trust' } })],
  [
    'a key in another Secret',
    projected(...PAIR.map((item) => ({ secret: { name: item.key, items: [item] } })), {
      configMap: BUNDLE,
    }),
  ],
])('%s is reported', (_, volume) => {
  expect(dangerousKeys(importVolume(volume))).toContain('tls.volume');
});
