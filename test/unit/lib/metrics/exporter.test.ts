import { AlertFormat, Auth, type MetricsProps, Tls } from '../../../../lib';
import { render } from '../../../support';

describe('the exporter', () => {
  const login = (auth?: Auth, name = 'exporter') =>
    render({ auth, metrics: { sentinel: true } })
      .container(name)
      .env.filter((each: { name: string }) => /USER|PASSWORD/.test(each.name));
  const password = (key: string) => ({
    name: 'REDIS_PASSWORD',
    valueFrom: { secretKeyRef: { name: 'redis', key } },
  });

  it('logs in with the password of the release, or as a user of its own', () => {
    expect(login()).toEqual([password('redis-password')]);
    expect(login(Auth.acl())).toEqual([
      { name: 'REDIS_USER', value: 'exporter' },
      password('exporter-password'),
    ]);
    expect(login(Auth.none())).toEqual([]);
  });

  it('has one beside it that asks Sentinel, with alerts or when asked for', () => {
    const names = (metrics: MetricsProps) =>
      render({ metrics }, 'redis', 'shop').pod.containers.map(({ name }: { name: string }) => name);
    expect(names({})).toEqual(['redis', 'sentinel', 'exporter']);
    for (const metrics of [{ sentinel: true }, { alerts: {} }])
      expect(names(metrics)).toContain('sentinel-exporter');
    expect(login(Auth.acl(), 'sentinel-exporter')).toEqual(login(Auth.acl()));
  });

  it('renders every prop', () => {
    const allProps: Required<MetricsProps> = {
      enabled: true,
      port: 9999,
      sentinel: true,
      sentinelPort: 9998,
      image: 'registry.example.com/exporter:v1.83.0',
      tls: false,
      env: [{ name: 'REDIS_EXPORTER_CHECK_KEYS', value: 'db0=orders:*' }],
      volumeMounts: [{ name: 'lua', mountPath: '/lua' }],
      readableKeys: ['orders:*'],
      serviceAnnotations: { 'prometheus.io/scrape': 'true' },
      serviceMonitor: { interval: '45s' },
      alerts: { format: AlertFormat.CONFIG_MAP },
      dashboard: { folder: 'Databases' },
    };
    const extraVolumes = [{ name: 'lua', configMap: { name: 'lua' } }];
    const rendered = render(
      {
        metrics: allProps,
        pod: { volumes: extraVolumes },
        tls: Tls.fromSecret('redis-tls'),
        auth: Auth.acl(),
      },
      'redis',
      'shop',
    );
    const annotated = rendered.objects.filter((object) =>
      JSON.stringify(object).includes('io/scrape'),
    );
    expect(annotated).toEqual([rendered.object('Service', 'redis-metrics')]);
    const exporter = rendered.container('exporter');
    expect(exporter.args).toEqual(['--disable-scrape-endpoint']);
    expect(exporter.volumeMounts.at(-1)).toEqual(allProps.volumeMounts[0]);
    expect(exporter.livenessProbe.httpGet.scheme).toBeUndefined();
    expect(rendered.container('sentinel-exporter')).toMatchObject({
      image: allProps.image,
      ports: [{ containerPort: 9998 }],
    });
    expect(rendered.names()).toContain('ConfigMap redis-alerts');
    expect(exporter).toMatchObject({ image: allProps.image, ports: [{ containerPort: 9999 }] });
    expect(exporter.env).toContainEqual({
      name: 'REDIS_EXPORTER_WEB_LISTEN_ADDRESS',
      value: ':9999',
    });
    expect(exporter.env.at(-1)).toEqual(allProps.env[0]);
    expect(rendered.object('Service', 'redis-metrics').spec.ports).toMatchObject([
      { port: 9999 },
      { port: 9998 },
    ]);
    expect(rendered.files['users.acl']).toMatch(
      /^redis +exporter %R~orders:\* \+@read -@dangerous \+ping /m,
    );
    expect(rendered.object('ServiceMonitor').spec.endpoints[0].interval).toBe('45s');
  });

  it('can be left out, with everything that belongs to it', () => {
    const rendered = render({ metrics: { enabled: false } });
    expect(rendered.redis.metricsService).toBeUndefined();
    const scripts = Object.keys(rendered.files).filter((name) => name.endsWith('.sh'));
    for (const name of scripts) delete rendered.files[name];
    expect(JSON.stringify(rendered.objects)).not.toMatch(/exporter|http-metrics|912[12]/i);
  });
});

test.each(['info', 'WARN', 'Warning', 'error'])('the log level can be %s', (value) => {
  const variable = { name: 'REDIS_EXPORTER_LOG_LEVEL', value };
  expect(render({ metrics: { env: [variable] } }).container('exporter').env).toContainEqual(
    variable,
  );
});

test('takes no flags, because after a typo the exporter logs the password', () => {
  const metrics = { enabled: true, args: ['--include-system-metric'] };
  expect(() => render({ metrics })).toThrow('metrics.args');
});
