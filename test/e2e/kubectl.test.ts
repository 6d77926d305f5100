// Stock kubectl against a real API server. A quota keeps the pods of these releases from starting.

import { randomBytes } from 'node:crypto';
import { BackupStore, Redis, type RedisProps } from '../../lib';
import { createChart } from '../support';
import { template } from '../support/chart/helm';
import { kubectl } from '../support/e2e/command';
import { type Manifest, ofKind, type Values } from '../support/manifests';
import { all } from '../support/releases';

jest.setTimeout(300_000);

/** Left out, because installing their CRDs would change the cluster for all other tests. */
const CUSTOM_KINDS = ['Certificate', 'PrometheusRule', 'ServiceMonitor'];

const S3 = { bucket: 'backups', region: 'eu-west-1', secret: 'store' };
const CLOSED = { allowFrom: [], allowMetricsFrom: [] };

let namespace: string;
const inNamespace = (words: string, ...objects: object[]) =>
  kubectl(`-n ${namespace} ${words}`, ...objects);

function synth(props: RedisProps): Manifest[] {
  const chart = createChart();
  new Redis(chart, 'redis', props);
  return chart.toJson();
}

async function renderChart(values: Values): Promise<Manifest[]> {
  const { objects, refusal } = await template(values);
  if (objects === undefined) throw new Error(refusal);
  return objects;
}

/** Applies objects. `kubectl diff` must then exit with 0, and each policy be stored as written. */
async function expectCleanApply(manifests: readonly Manifest[], isServerSide = false) {
  const objects = manifests
    .filter(({ kind }) => !CUSTOM_KINDS.includes(kind))
    .map((each) => ({ ...each, metadata: { ...each.metadata, namespace } }));
  const flags = `--server-side=${isServerSide} -f -`;
  const output = JSON.parse(await inNamespace(`apply ${flags} -o json`, ...objects));
  await inNamespace(`diff ${flags}`, ...objects);
  expect(listPolicySpecs(output.items)).toEqual(listPolicySpecs(manifests));
}

const listPolicySpecs = (objects: readonly Manifest[]) =>
  ofKind(objects, 'NetworkPolicy').map(({ spec }) => spec);

beforeEach(async () => {
  namespace = `redis-test-${randomBytes(3).toString('hex')}`;
  await kubectl(`create namespace ${namespace}`);
  await inNamespace('create quota no-pods --hard=pods=0');
});

afterEach(() => kubectl(`delete namespace ${namespace} --wait=false`));

describe('right after an apply, `kubectl diff` finds nothing', () => {
  test.each(all())('for the app $name', ({ objects }) => expectCleanApply(objects));

  test.each<Values>([
    {},
    { members: 1, networkPolicy: CLOSED },
    { proxy: {}, networkPolicy: CLOSED },
    { backup: { schedule: '@daily', to: { s3: S3 } } },
  ])('for the chart with %j', async (values) =>
    expectCleanApply(await renderChart({ auth: { fromSecret: 'redis' }, ...values })),
  );

  test.each([false, true])(
    'without the last rule of a policy (server-side: %s)',
    async (isServerSide) => {
      const backup = { schedule: '@daily', to: BackupStore.s3(S3) };
      await expectCleanApply(synth({ backup }), isServerSide);
      await expectCleanApply(synth({ members: 1, networkPolicy: CLOSED }), isServerSide);
      const { spec } = JSON.parse(await inNamespace('get networkpolicy redis -o json'));
      expect(spec).toEqual({ podSelector: expect.anything(), policyTypes: ['Ingress', 'Egress'] });
    },
  );
});

describe.each([
  ['the library', async (props: object) => synth(props)],
  ['the chart', (values: object) => renderChart({ auth: { fromSecret: 'redis' }, ...values })],
])('with %s, the previous file takes a ServiceAccount away', (_, render) => {
  test.each([false, true])('server-side: %s', async (isServerSide) => {
    const pod = { serviceAccountName: 'cloud-identity' };
    await expectCleanApply(await render({ proxy: {}, pod }), isServerSide);
    await expectCleanApply(await render({ proxy: {} }), isServerSide);
    const path = '{.items[*].spec.template.spec.serviceAccountName}';
    expect(await inNamespace(`get statefulsets,deployments -o jsonpath=${path}`)).toBe(
      'default default',
    );
  });
});
