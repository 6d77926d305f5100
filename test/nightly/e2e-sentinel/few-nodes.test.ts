import { parseAllDocuments } from 'yaml';
import type { Problem } from '../../../cli/release';
import { cliSession } from '../../support/e2e/cli-session';
import { kubectl } from '../../support/e2e/command';
import { until } from '../../support/servers/poll';

// The default placement with the real scheduler. A node affinity stands in for a smaller cluster.

const { release, variant, attempt, command, step } = cliSession();
const TAINT = 'example.org/control-plane:NoSchedule';
const FREE_NODE_PAGE = 'troubleshooting/a-pod-waits-for-a-free-node';

let workers: string[];
beforeAll(async () => {
  const selector = '--selector=!node-role.kubernetes.io/control-plane';
  const names = await kubectl(['get', 'nodes', selector, '-o=jsonpath={.items[*].metadata.name}']);
  workers = names.trim().split(' ');
});

/** A release file whose members can use only the first `count` workers. */
function onNodes(count: number, antiAffinity?: string, settings: object = {}): string {
  const values = workers.slice(0, count);
  const term = { matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values }] };
  const nodeAffinity = {
    requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [term] },
  };
  const placement = { antiAffinity, affinity: { nodeAffinity } };
  return variant('nodes.yaml', { placement, auth: { none: {} }, ...settings });
}

/** Applies without the checks and the help of the command `apply`. */
async function kubectlApply(file: string): Promise<void> {
  const documents = parseAllDocuments(await command('synth', file));
  await release.kubectl('apply -f -', ...documents.map((document) => document.toJSON()));
}

const uninstall = () => command('uninstall', '--yes', '--delete-data');
const nodeOf = (pod: string) => release.field(`pod/${pod}`, '.spec.nodeName');
const listNodes = () => Promise.all(release.members.map(nodeOf));
const readStatus = async () => JSON.parse((await attempt('status', '-o', 'json')).stdout);

async function waitForProblem(text: string): Promise<Problem> {
  let found: Problem | undefined;
  await until(`status to say "${text}"`, 120, async () => {
    const problems: Problem[] = (await readStatus()).problems;
    found = problems.find(({ what }) => what.includes(text));
    return found !== undefined;
  });
  return found as Problem;
}

/** Runs the `kubectl delete pod` commands that `status` advises, until all members have a node. */
async function followStatus(): Promise<void> {
  await until('all members to have a node', 120, async () => {
    const problems: Problem[] = (await readStatus()).problems;
    const deletion = problems.find(({ next }) => next?.includes(' delete pod '))?.next;
    if (deletion) await kubectl(deletion.split(' ').slice(1));
    const nodes = await listNodes().catch(() => ['']);
    return !nodes.includes('');
  });
}

async function expectToServe(): Promise<void> {
  await release.rolledOut();
  expect(await command('cli', '--', 'SET', 'greeting', 'hello')).toContain('OK');
}

step('starts on one node, where `apply` and `status` warn and succeed', async () => {
  const warning = new RegExp(`node\\s+${workers[0]}\\s+has 3 of 3 members`);
  expect(await attempt('apply', onNodes(1), '--yes')).toMatchObject({
    code: 0,
    stderr: expect.stringMatching(warning),
  });
  expect(await command('status')).toMatch(warning);
  await expectToServe();
  await uninstall();
});

step('starts on two nodes, and uses both', async () => {
  expect(await attempt('apply', onNodes(2), '--yes')).toMatchObject({
    code: 0,
    stderr: expect.stringContaining('has 2 of 3 members'),
  });
  expect(new Set(await listNodes()).size).toBe(2);
  await uninstall();
});

step('on three nodes, a member waits for its cordoned node instead of sharing one', async () => {
  // No volume ties a pod to its node.
  const settings = { storage: { emptyDir: {} } };
  await command('apply', onNodes(3, 'REQUIRED', settings), '--yes');
  await command('apply', onNodes(3, undefined, settings), '--yes');
  expect(new Set(await listNodes()).size).toBe(3);
  expect(await command('status')).not.toContain('of 3 members');

  const node = await nodeOf('redis-2');
  await kubectl(`cordon ${node}`);
  try {
    await release.kubectl('delete pod redis-2');
    expect(await waitForProblem('uncordon')).toMatchObject({ page: FREE_NODE_PAGE });
    expect(await nodeOf('redis-2')).toBe('');
  } finally {
    await kubectl(`uncordon ${node}`);
  }
  await expectToServe();
  expect(await nodeOf('redis-2')).toBe(node);
  await uninstall();
});

step('with two workers and a tainted node, the steps of `status` start the release', async () => {
  await kubectl(`taint node ${workers[2]} ${TAINT}`);
  try {
    expect(await attempt('apply', onNodes(3), '--yes')).toMatchObject({
      code: 1,
      stderr: expect.stringMatching(/needs\s+3\s+nodes/),
    });
    await kubectlApply(onNodes(3));
    await waitForProblem('placement.antiAffinity: PREFERRED');
    await kubectlApply(onNodes(3, 'PREFERRED'));
    await followStatus();
  } finally {
    await kubectl(`taint node ${workers[2]} ${TAINT}-`);
  }
  await expectToServe();
  expect(await listNodes()).not.toContain(workers[2]);
  await uninstall();
});

step('after a required anti-affinity on one node, the old pods make way', async () => {
  await kubectlApply(onNodes(1, 'REQUIRED'));
  await waitForProblem('placement.antiAffinity: PREFERRED');
  await kubectlApply(onNodes(1, 'PREFERRED'));
  // Kubernetes 1.37 deletes them by itself. On earlier versions, `status` must name them.
  await followStatus();
  await expectToServe();
});
