import { Chart, Testing } from 'cdk8s';
import { Deployment } from 'cdk8s-plus-34';
import { run } from '../../../../cli';
import { type ConnectProps, EnvStyle, Redis, RedisCluster } from '../../../../lib';
import { cluster, statefulSet } from '../../../support/cli/cluster';
import { fakeKubectl, isSelected } from '../../../support/cli/kubectl';
import { type Fixture, type Manifest, ofKind } from '../../../support/manifests';

const CLOSED = { networkPolicy: { allowFrom: [] } };
const KINDS = { statefulsets: 'StatefulSet', networkpolicies: 'NetworkPolicy', secrets: 'Secret' };

interface Scene {
  readonly kind?: 'proxy' | 'shards';
  readonly connect?: ConnectProps;
  /** Changes the client's pod. */
  readonly edit?: (pod: Manifest<'Pod'>) => void;
  readonly password?: string;
  readonly more?: readonly object[];
}

/** A running pod for each pod template, which is enough for the check. */
function install({ kind, connect, edit, password = 'secret', more = [] }: Scene): Manifest[] {
  const chart = new Chart(Testing.app(), 'data', { namespace: 'shop' });
  const web = new Deployment(chart, 'web', { metadata: { name: 'web' } });
  web.addContainer({ image: 'web' });
  if (kind === 'shards') new RedisCluster(chart, 'redis', CLOSED).connect(web);
  else new Redis(chart, 'redis', { ...CLOSED, proxy: kind && {} }).connect(web, connect);
  const objects: Manifest[] = Testing.synth(chart);
  const pods = [...ofKind(objects, 'StatefulSet'), ...ofKind(objects, 'Deployment')].map(
    ({ metadata: { name }, spec: { template } }) =>
      ({
        kind: 'Pod',
        metadata: {
          name: `${name}-0`,
          namespace: 'shop',
          labels: {
            ...template.metadata.labels,
            'statefulset.kubernetes.io/pod-name': `${name}-0`,
          },
        },
        spec: template.spec,
        status: { podIPs: [{ ip: '10.1.0.7' }], conditions: [{ type: 'Ready', status: 'True' }] },
      }) as Fixture as Manifest<'Pod'>,
  );
  for (const pod of pods) if (pod.metadata.name === 'web-0') edit?.(pod);
  const secret = (name: string, value: string) => ({
    kind: 'Secret',
    metadata: { name, namespace: 'shop' },
    data: { 'redis-password': btoa(value) },
  });
  const secrets = [secret('redis', password), secret('copy', 'outdated')];
  return [...objects, ...pods, ...secrets, ...more] as Manifest[];
}

async function listFailures(scene: Scene): Promise<string[]> {
  const objects = install(scene);
  fakeKubectl((call) => {
    const [verb, resources, name] = call.args.filter((word) => !word.startsWith('--'));
    if (verb !== 'get') return '';
    const kinds = resources.split(',').map((resource) => resource.split('.')[0]);
    const all = { ...KINDS, services: 'Service', pods: 'Pod' } as Record<string, string>;
    return objects
      .filter((object) => kinds.some((kind) => all[kind] === object.kind))
      .filter((object) => (name ? object.metadata.name === name : isSelected(call, object)));
  });
  const { output = '', code } = await run(['status', '--client', 'web-0', '-o', 'json']);
  expect(output).not.toMatch(/outdated|one\/two/);
  const checks: { subject: string; result: string }[] = JSON.parse(output);
  const failures = checks.filter(({ result }) => result !== 'ok').map(({ subject }) => subject);
  expect(code).toBe(failures.length > 0 ? 2 : 0);
  return failures;
}

const variable = ({ spec }: Manifest<'Pod'>, name: string) =>
  spec.containers[0].env.find((each) => each.name === name) ?? {};

const policy = (spec: object) => ({
  kind: 'NetworkPolicy',
  metadata: { name: 'own', namespace: 'shop' },
  spec: { podSelector: {}, ...spec },
});
const dropLabels = (pod: Manifest<'Pod'>) => Object.assign(pod.metadata, { labels: {} });
const PROXIED: Scene = { kind: 'proxy', connect: { style: EnvStyle.HOST, url: true } };

describe.each<[string, Scene]>([
  ['with Sentinel', {}],
  ['with Spring Boot', { connect: { style: EnvStyle.SPRING, prefix: 'MY_' } }],
  ['behind the proxy', PROXIED],
  ['with shards', { kind: 'shards' }],
])('status --client %s', (_, scene) => {
  const fromRange = (except: string[]) =>
    policy({
      policyTypes: ['Ingress'],
      ingress: [{ from: [{ ipBlock: { cidr: '10.0.0.0/8', except } }] }],
    });
  const useCopy = ({ spec }: Manifest<'Pod'>) => {
    for (const { valueFrom } of spec.containers[0].env)
      if (valueFrom?.secretKeyRef) valueFrom.secretKeyRef.name = 'copy';
  };

  test.each<[string, Scene, string[]]>([
    ['a connected pod', {}, []],
    ['a pod that no policy admits', { edit: dropLabels }, ['network']],
    ['a pod that another policy admits', { edit: dropLabels, more: [fromRange([])] }, []],
    ['an excepted address', { edit: dropLabels, more: [fromRange(['10.1.0.0/16'])] }, ['network']],
    ['a pod without egress', { more: [policy({ policyTypes: ['Egress'] })] }, ['network']],
    ['an outdated copy of the password', { edit: useCopy }, ['login']],
  ])('judges %s', async (_, fault, failures) => {
    expect(await listFailures({ ...scene, ...fault })).toEqual(failures);
  });
});

test('status --client finds a wrong port, and a password that breaks the URL', async () => {
  const edit = (pod: Manifest<'Pod'>) => Object.assign(variable(pod, 'REDIS_PORT'), { value: '1' });
  expect(await listFailures({ ...PROXIED, edit })).toContain('address');
  expect(await listFailures({ ...PROXIED, password: 'one/two' })).toEqual(['login']);
});

test('status reports a password that breaks the URL of a pod', async () => {
  const objects = install({ ...PROXIED, password: 'one/two' });
  const first = {
    '^get statefulsets': ofKind(objects, 'StatefulSet'),
    '^get pods --output': ofKind(objects, 'Pod'),
    '^get secrets redis': ofKind(objects, 'Secret'),
  };
  fakeKubectl(cluster({ first }));
  const { output, code } = await run(['status']);
  expect({ output, code }).toEqual({
    output: expect.stringMatching(/URL of\s+Pod\s+web-0/),
    code: 2,
  });
});

test('status without a name shows every release, and the details of one with problems', async () => {
  const { metadata, spec } = statefulSet();
  const labels = { 'cdk8s-redis-ha/release': 'queue' };
  const queue = { metadata: { ...metadata, name: 'queue', labels }, spec };
  fakeKubectl(cluster({ statefulSets: [statefulSet(), queue] }));
  const { output, code } = await run(['status']);
  expect(output).toMatch(/shop\/redis +well.*shop\/queue +\d+ problem.*^queue:$/ms);
  expect(output).not.toMatch(/^redis:$/m);
  expect(code).toBe(2);
});
