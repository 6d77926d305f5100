// Changes what only a real API server judges: the metadata of PVCs, and very large objects.

import { cliSession } from '../../support/e2e/cli-session';

const { release, edit, attempt, command, step } = cliSession();

const list = async (kind: string) =>
  JSON.parse(await release.kubectl(`get ${kind} --output=json`)).items;
const listUids = async () =>
  [...(await list('pods')), ...(await list('pvc'))].map(({ metadata }) => metadata.uid);
const withClaim = (metadata: object) => ({
  storage: { persistentVolumeClaim: { size: '2Gi', ...metadata } },
});

step('a release has a user with an underscore, and its own probe timings', async () => {
  const file = edit({
    development: true,
    auth: { acl: { users: [{ name: 'order_service', keys: ['*'] }] } },
    pod: { probes: { liveness: { period: '10s', timeout: '15s' }, readiness: { period: '5s' } } },
    ...withClaim({ labels: { old: 'label' } }),
  });
  await command('apply', file, '--yes');
  const script =
    'REDISCLI_AUTH=$(cat /run/secrets/redis/order_service) valkey-cli --user order_service DBSIZE';
  const reply = await release.kubectl(['exec', 'redis-0', '-c', 'redis', '--', 'sh', '-c', script]);
  expect(reply.trim()).toBe('0');
});

step('apply changes the metadata of the PVCs, and replaces no pod or volume', async () => {
  const uids = await listUids();
  const wanted = { labels: { team: 'shop' }, annotations: { note: "-it's a=b-\n" } };
  const file = edit(withClaim(wanted));
  expect((await attempt('diff', file)).code).toBe(2);

  await command('apply', file, '--yes');

  expect(await listUids()).toEqual(uids);
  const claims = await list('pvc');
  expect(claims).toMatchObject(Array(3).fill({ metadata: wanted }));
  expect(JSON.stringify(claims)).not.toContain('"old"');
  await command('diff', file);
});

step('apply writes objects that are too large for a client-side apply, and back', async () => {
  const withNote = (note?: string) => edit({ services: { client: { annotations: { note } } } });
  const readNote = async () =>
    JSON.parse(await release.kubectl('get service redis --output=json')).metadata.annotations.note;
  const note = 'x'.repeat(200_000);

  await command('apply', withNote(note), '--yes');
  expect(await readNote()).toBe(note);
  await command('apply', withNote(), '--yes');
  expect(await readNote()).toBeUndefined();
});
