// The command line, for a user with preferences for kubectl. They need kubectl 1.34 or later.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { cliSession, GENTLE, PROGRAM } from '../../support/e2e/cli-session';
import { run } from '../../support/e2e/command';
import { HANDOVER } from '../../support/e2e/faults';

const { release, folder, edit, step } = cliSession();

const turnOn = (command: string, ...names: string[]) => ({
  command,
  options: names.map((name) => ({ name, default: 'true' })),
});

/** Kubernetes recommends the first flag of each command. */
const KUBERC = {
  apiVersion: 'kubectl.config.k8s.io/v1beta1',
  kind: 'Preference',
  defaults: [
    turnOn('delete', 'interactive', 'now'),
    turnOn('apply', 'server-side', 'force-conflicts'),
  ],
};

const asUser = (...words: string[]) =>
  run('env', [`HOME=${folder}`, ...words, '-n', release.namespace]);
const command = (...words: string[]) => asUser(process.execPath, PROGRAM, ...words, '--yes');

step('kubectl follows the preferences', async () => {
  mkdirSync(join(folder, '.kube'));
  writeFileSync(join(folder, '.kube/kuberc'), JSON.stringify(KUBERC));
  await release.kubectl('create configmap kept');
  await asUser('kubectl', 'delete', 'configmap/kept');
  await release.kubectl('get configmap/kept');
});

step('`apply` records the manifests, so that a later one can remove fields', async () => {
  await command('apply', edit({}));
  await release.locate();
  expect(await release.field('statefulset/redis', '.metadata.annotations')).toMatch('last-applied');
});

step('`switchover` moves the master, and does not say "no member accepts writes"', async () => {
  const report = await release.underLoad('switchover', () => command('switchover'), GENTLE);
  expect(report).toMatchObject(HANDOVER);
});

step('`uninstall` deletes the objects that it reports as deleted', async () => {
  await command('uninstall', '--delete-data');
  expect(await release.kubectl('get statefulsets,pods,services,pvc -o name')).toBe('');
});
