import { cliSession, GENTLE } from '../../support/e2e/cli-session';
import { kubectl } from '../../support/e2e/command';
import { plug } from '../../support/e2e/faults';
import { everyVerb } from '../../support/e2e/verbs';
import { type Address, findMaster, type Load, readBack } from '../../support/load';
import { notRun } from '../../support/not-run';
import { until } from '../../support/servers/poll';

// Every command while the node of the former master is cut off.

if (process.env.CLUSTER_CUT_NODE) withNodeDown();
else notRun('a node down: CLUSTER_CUT_NODE and CLUSTER_JOIN_NODE are not set');

function withNodeDown(): void {
  const session = cliSession();
  const { release, edit, command, attempt, step } = session;
  let node: string | undefined;
  let load: Load;
  let master: Address;
  const join = async () => node && plug('CLUSTER_JOIN_NODE', node);
  afterAll(join, 60_000);

  step('`apply` installs a release with backups on a volume', async () => {
    const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
    const claim = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'store' } };
    await release.kubectl('create -f -', { ...claim, spec });
    const backup = { schedule: '0 2 29 2 *', to: { volume: 'store' } };
    await command('apply', edit({ backup }), '--yes');
    await release.locate();
    await command('cli', '--', 'SET', 'greeting', 'hello');
    await command('backup', 'create', '--yes');
    // The store must survive, and a local volume stays on its node.
    const ofStore = await release.kubectl([
      'get',
      'pods',
      '--selector=app.kubernetes.io/component=backup',
      '--output=jsonpath={.items[0].spec.nodeName}',
    ]);
    // Not the last member: a rollout begins with that one, so `diff` would have no warning.
    const findNode = (pod: string) => release.field(`pod/${pod}`, '.spec.nodeName');
    const victim = (await findNode('redis-0')) === ofStore ? 'redis-1' : 'redis-0';
    if ((await release.settled()) !== victim) await command('switchover', '--to', victim, '--yes');
    node = await findNode(await release.settled());
  });

  step('every command ends and changes nothing before Kubernetes notices the failure', async () => {
    const old = await findMaster(release.connection);
    await plug('CLUSTER_CUT_NODE', node as string);
    await until(
      'a failover',
      120,
      async () => (await findMaster(release.connection)).host !== old.host,
    );
    master = await findMaster(release.connection);
    load = await release.load(GENTLE);
    await everyVerb(session, 'node just failed');
  });

  step('every command ends and changes nothing once the node is reported as down', async () => {
    await kubectl(`wait --for=condition=Ready=Unknown node/${node} --timeout=90s`);
    await everyVerb(session, 'node down');
    await load.steady();
    await load.stop();
    expect(await findMaster(release.connection)).toEqual(master);
    expect((await readBack(load.ledger, master, release.connection)).lost).toBe(0);
  });

  step('`uninstall` names the node that it waits for, and finishes when that is back', async () => {
    const { stderr, code } = await attempt('uninstall', '--yes', '--delete-data');
    expect(code).toBe(1);
    expect(stderr).toContain(`when its node ${node} is back`);
    await join();
    await command('uninstall', '--yes', '--delete-data');
    const left = await release.kubectl('get all,networkpolicies,pdb,pvc,secrets -o name');
    expect(left).not.toMatch(/\/(data-)?redis/);
  });
}
