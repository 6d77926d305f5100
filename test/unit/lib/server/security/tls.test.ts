import { CaBundle, ClientAuthentication, EnvStyle, Tls } from '../../../../../lib';
import { type PodSpec, render } from '../../../../support';

const volume = (pod: PodSpec) => pod.volumes.find(({ name }) => name === 'tls');

describe('certificates from a Secret', () => {
  it('are files with fixed names in every container that connects or listens', () => {
    const { pod, container } = render({
      tls: Tls.fromSecret('certificates', {
        certificateKey: 'crt',
        privateKeyKey: 'key',
        caKey: 'ca',
      }),
    });
    expect(volume(pod)).toEqual({
      name: 'tls',
      secret: {
        secretName: 'certificates',
        items: [
          { key: 'crt', path: 'tls.crt' },
          { key: 'key', path: 'tls.key' },
          { key: 'ca', path: 'ca.crt' },
        ],
        defaultMode: 0o440,
      },
    });
    expect(container).toBeDefined();
    for (const { volumeMounts } of pod.containers)
      expect(volumeMounts).toContainEqual({ name: 'tls', mountPath: '/run/tls', readOnly: true });
  });

  it('leave no port without encryption, and encrypt the connections that the servers open', () => {
    const rendered = render({ tls: Tls.fromSecret('certificates') });
    for (const [file, port] of [
      ['redis.conf', 6379],
      ['sentinel.conf', 26379],
    ] as const) {
      expect(rendered.directives(file)).toEqual(
        expect.arrayContaining([
          'port 0',
          `tls-port ${port}`,
          'tls-replication yes',
          'tls-auth-clients no',
        ]),
      );
    }
    expect(rendered.files['release.env']).toContain("CLI_OPTIONS='--tls --cacert /run/tls/ca.crt'");
  });

  it.each([
    [ClientAuthentication.NONE, 'no'],
    [ClientAuthentication.OPTIONAL, 'optional'],
    [ClientAuthentication.REQUIRED, 'yes'],
  ])('ask clients for a certificate: %s', (clientAuthentication, word) => {
    const rendered = render({ tls: Tls.fromSecret('certificates', { clientAuthentication }) });
    for (const file of ['redis.conf', 'sentinel.conf'])
      expect(rendered.directives(file)).toContain(`tls-auth-clients ${word}`);
  });

  it('are used for the metrics too', () => {
    const rendered = render(
      { tls: Tls.fromSecret('certificates'), metrics: { serviceMonitor: {} } },
      'redis',
      'shop',
    );
    const exporter = rendered.container('exporter');
    expect(exporter.env).toContainEqual({ name: 'REDIS_ADDR', value: 'rediss://127.0.0.1:6379' });
    expect(exporter.env).toContainEqual({
      name: 'REDIS_EXPORTER_TLS_SERVER_CERT_FILE',
      value: '/run/tls/tls.crt',
    });
    expect(exporter.livenessProbe.httpGet.scheme).toBe('HTTPS');
    expect(rendered.object('Service', 'redis-metrics').spec.ports[0].appProtocol).toBe('https');
    expect(rendered.object('ServiceMonitor').spec.endpoints[0]).toMatchObject({
      scheme: 'https',
      tlsConfig: {
        serverName: 'redis.shop.svc',
        ca: { secret: { name: 'certificates', key: 'ca.crt' } },
      },
    });
  });
});

describe.each([
  ['secret', CaBundle.fromSecret('trust', 'bundle.pem')],
  ['configMap', CaBundle.fromConfigMap('trust', 'bundle.pem')],
] as const)('a CA from a %s', (kind, ca) => {
  const reference = { name: 'trust', key: 'bundle.pem' };
  const rendered = render({
    tls: Tls.certManager({ issuerRef: { name: 'acme' }, ca }),
    proxy: {},
    metrics: { serviceMonitor: {}, alerts: {} },
    verification: {},
    namespace: 'shop',
  });

  it("is ca.crt in every pod, and the certificate's Secret needs no such key", () => {
    const pods = [
      rendered.pod,
      rendered.object('Deployment', 'redis-proxy').spec.template.spec,
      rendered.object('Job', 'redis-verification').spec.template.spec,
    ];
    const pair = ['tls.crt', 'tls.key'].map((key) => ({ key, path: key }));
    for (const pod of pods)
      expect(volume(pod)?.projected.sources).toEqual([
        { secret: { name: 'redis-tls', items: pair } },
        { [kind]: { name: 'trust', items: [{ key: 'bundle.pem', path: 'ca.crt' }] } },
      ]);
  });

  it('reaches applications and Prometheus', () => {
    const { connection } = rendered.redis;
    for (const style of Object.values(EnvStyle))
      expect(connection.env({ style }).map(({ valueFrom }) => valueFrom)).toContainEqual({
        [`${kind}KeyRef`]: reference,
      });
    expect(connection.caConfigMap ?? connection.caSecret?.secret).toMatchObject({ name: 'trust' });
    const [{ tlsConfig }] = rendered.object('ServiceMonitor').spec.endpoints;
    expect(tlsConfig?.ca).toEqual({ [kind]: reference });
  });

  it('leaves the alert with the certificate', () => {
    expect(JSON.stringify(rendered.object('PrometheusRule'))).toContain('Secret redis-tls');
  });
});

describe('certificates by cert-manager', () => {
  const certificate = (
    namespace?: string,
    props: Partial<Parameters<typeof Tls.certManager>[0]> = {},
  ) =>
    render(
      { tls: Tls.certManager({ issuerRef: { name: 'redis-ca' }, ...props }) },
      'redis',
      namespace,
    ).object('Certificate', 'redis-tls').spec;

  it('cover every host name that `connection` returns, with and without a namespace', () => {
    for (const namespace of [undefined, 'shop']) {
      const { connection } = render(
        { tls: Tls.certManager({ issuerRef: { name: 'ca' } }) },
        'redis',
        namespace,
      ).redis;
      const { dnsNames } = certificate(namespace);
      const hosts = [
        connection.sentinelHost,
        connection.tlsServerName,
        ...connection.sentinels.map((at) => at.split(':')[0]),
      ];
      for (const host of hosts) expect(dnsNames).toContain(host);
    }
  });

  it('can have more names', () => {
    const spec = certificate('shop', {
      issuerRef: { name: 'root', kind: 'ClusterIssuer', group: 'issuers.example.com' },
      duration: '48h',
      renewBefore: '12h',
      clusterDomain: 'example.internal',
      dnsNames: ['redis.example.com', '*.redis.example.com', 'redis'],
      ipAddresses: ['10.96.0.7', 'fd00::7'],
    });
    expect(spec).toMatchObject({
      duration: '48h',
      renewBefore: '12h',
      issuerRef: { kind: 'ClusterIssuer', group: 'issuers.example.com' },
    });
    expect(spec.dnsNames).toEqual(
      expect.arrayContaining(['redis.shop.svc.example.internal', '*.redis.example.com']),
    );
    expect(spec.dnsNames.filter((name: string) => name === 'redis')).toHaveLength(1);
    expect(spec.ipAddresses).toEqual(['127.0.0.1', '10.96.0.7', 'fd00::7']);
  });
});
