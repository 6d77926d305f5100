import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { templateOn } from '../../support/chart/api-server';
import { HELMS, synth, template } from '../../support/chart/helm';
import { installed, object, officialValkey, redisHa } from '../../support/chart/old-charts';
import { renderStandIn } from '../../support/chart/stand-in';
import { type Manifest, named, ofKind } from '../../support/manifests';

const VALUES = { adopt: {}, proxy: {} };
const OURS = installed(synth({ name: 'redis', proxy: {} }).objects ?? []);
const DELETES = { persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Delete' } };
const DELETED = { persistentVolumeClaim: { size: '8Gi', retentionWhenDeleted: 'DELETE' } };

const claim = (ordinal: number) => object('PersistentVolumeClaim', `data-redis-${ordinal}`);
const readVariable = (job: Manifest<'Job'>, name: string): string =>
  named(job.spec.template.spec.containers[0].env, name).value;

let old: Manifest[];
beforeAll(async () => {
  old = await renderStandIn();
});

/** The stand-in with a second StatefulSet. */
function withReplicas(changes: object): Manifest[] {
  const [{ spec }] = ofKind(old, 'StatefulSet');
  const replicas = object('StatefulSet', 'redis-replicas', { spec: { ...spec, ...changes } });
  return [...old, ...installed([replicas])];
}

describe.each(HELMS)('%s', (program) => {
  const upgrade = (objects: Manifest[], values = {}) =>
    templateOn(objects, { ...VALUES, ...values }, { program });

  test('without a cluster to ask, adopt is refused', async () => {
    expect((await template(VALUES, { program })).refusal).toMatch(/no-cluster.*move-your-data/);
  });

  test.each<[string, string, () => Manifest[] | Promise<Manifest[]>, object]>([
    ['nothing to adopt', 'no-source', () => [], {}],
    ['redis-ha', 'other-chart', () => redisHa('old'), {}],
    ['a Deployment', 'other-chart', () => officialValkey('old'), {}],
    ['two old releases', 'several-sources', () => withReplicas({ serviceName: 'other' }), {}],
    ['old servers with TLS', 'tls', () => renderStandIn({ tls: { enabled: true } }), {}],
    ['new servers with TLS', 'tls', () => old, { tls: { fromSecret: 'tls' }, proxy: null }],
    ['port 7000', 'port', () => renderStandIn({ master: { containerPorts: { redis: 7000 } } }), {}],
    ['old PVCs that the upgrade would delete', 'old-retention', () => withReplicas(DELETES), {}],
    ['new PVCs that a rollback would delete', 'new-retention', () => old, { storage: DELETED }],
    ['an emptyDir', 'volatile', () => old, { storage: { emptyDir: {} } }],
    ['no persistence', 'volatile', () => old, { redisConfig: { appendonly: 'no', save: '' } }],
    ['a PVC that the copy would overwrite', 'stale-volumes', () => [...old, claim(0)], {}],
    ['a PVC that could win over the copy', 'stale-volumes', () => [...old, claim(2)], {}],
    ['an attempt that was not rolled back', 'half-applied', () => [...OURS, ...old], {}],
  ])('%s is refused, even if confirmed', async (_, reason, objects, values) => {
    const { refusal } = await upgrade(await objects(), { ...values, confirmRevision: 1 });
    expect(refusal).toContain(`[${reason}]`);
  });

  describe('before the fence', () => {
    /** An old master and two replicas, on these nodes. */
    const onNodes = (...nodes: string[]) => [
      ...withReplicas({ replicas: 2 }),
      ...['master-0', 'replicas-0', 'replicas-1'].map((pod, index) =>
        object('Pod', `redis-${pod}`, { spec: { nodeName: nodes[index] } }),
      ),
    ];
    const required = { placement: { antiAffinity: 'required' } };
    const preferred = { placement: { antiAffinity: 'preferred' } };

    test.each<[string, string[], object]>([
      ['a required anti-affinity on two nodes', ['a', 'a', 'b'], required],
      ['the default where the old replicas share a node', ['a', 'b', 'b'], {}],
    ])('%s is refused', async (_, nodes, values) => {
      expect((await upgrade(onNodes(...nodes), values)).refusal).toContain('[nodes]');
    });

    test.each<[string, string[], object]>([
      ['a required anti-affinity on three nodes', ['a', 'b', 'c'], required],
      ['the default where nothing shows a lack of nodes', ['a', 'a', 'b'], {}],
      ['a preferred anti-affinity on one node', ['a', 'a', 'a'], preferred],
      ['a confirmed upgrade on one node', ['a', 'a', 'a'], { confirmRevision: 1 }],
    ])('%s is accepted', async (_, nodes, values) => {
      expect((await upgrade(onNodes(...nodes), values)).refusal).toBeUndefined();
    });
  });

  test('the Job fences every old pod', async () => {
    const { objects = [] } = await upgrade(withReplicas({ replicas: 2 }));
    const [job] = ofKind(objects, 'Job');
    expect(readVariable(job, 'OLD_SERVERS').split(' ')).toEqual(
      ['master-0', 'replicas-0', 'replicas-1'].map((pod) => `redis-${pod}.redis-headless`),
    );
  });

  test('the PVC is the one that member 0 would get', async () => {
    const storage = { persistentVolumeClaim: { size: '20Gi', storageClassName: 'fast' } };
    const { objects = [] } = await upgrade(old, { storage });
    const [{ spec }] = ofKind(objects, 'StatefulSet');
    expect(ofKind(objects, 'PersistentVolumeClaim')).toMatchObject([
      {
        metadata: { name: 'data-redis-0', labels: spec.selector.matchLabels },
        spec: spec.volumeClaimTemplates[0].spec,
      },
    ]);
  });

  test('left in the values, adopt changes nothing', async () => {
    const objects = [...OURS, ...ofKind(old, 'Secret'), claim(0)];
    const without = await upgrade(objects, { adopt: undefined });
    expect(await upgrade(objects)).toEqual({ objects: without.objects });
  });

  test('the guide has the same command as the log', async () => {
    const [job] = ofKind((await upgrade(old)).objects ?? [], 'Job');
    const guide = readFileSync(join(__dirname, '../../../docs/how-to/move-your-data.md'), 'utf8');
    expect(guide).toContain(readVariable(job, 'LIFT_COMMAND'));
  });
});
