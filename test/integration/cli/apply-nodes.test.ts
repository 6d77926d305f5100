import { apply, cluster, succeed } from '../../support/cli/apply';

const ROLE = 'node-role.kubernetes.io/control-plane';

const keepNodes = (count: number) => cluster.remove(...cluster.all('Node').slice(count));

/** Two workers and a tainted control plane, as kind makes them. */
function taintControlPlane(): void {
  keepNodes(3);
  const node = cluster.find('Node', 'c');
  node.metadata.labels[ROLE] = '';
  Object.assign(node, { spec: { taints: [{ key: ROLE, effect: 'NoSchedule' }] } });
}

function onlyNodes(term: object) {
  const required = { nodeSelectorTerms: [term] };
  return {
    affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: required } },
  };
}

test.each([
  [1, 'the node a has 3 of 3 members'],
  [2, 'the node a has 2 of 3 members'],
])('the default installs on %i of the nodes, with a warning', async (count, warning) => {
  keepNodes(count);
  expect((await succeed()).stderr).toContain(warning);
});

test('there is no warning on three nodes', async () => {
  keepNodes(3);
  expect((await succeed()).stderr ?? '').not.toContain('majority');
});

test('the default is refused where a tainted node would keep a pod pending', async () => {
  taintControlPlane();
  const { stderr } = await apply();
  expect(stderr?.replaceAll(/\s+/g, ' ')).toMatch(/needs 3 nodes.* has 2 .*\(c\).*PREFERRED/);
  expect(cluster.writes).toEqual([]);
});

test.each([
  { antiAffinity: 'PREFERRED' },
  { tolerations: [{ key: ROLE, operator: 'Exists' }] },
  onlyNodes({ matchExpressions: [{ key: ROLE, operator: 'DoesNotExist' }] }),
  onlyNodes({ matchFields: [{ key: 'metadata.name', operator: 'NotIn', values: ['c'] }] }),
])('a tainted node is no obstacle with %j', async (placement) => {
  taintControlPlane();
  await succeed({ placement });
});
