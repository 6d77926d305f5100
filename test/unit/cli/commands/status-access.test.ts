import { run } from '../../../../cli';
import { Peer, type RedisProps } from '../../../../lib';
import { render } from '../../../support';
import { cluster, type Faults } from '../../../support/cli/cluster';
import { fakeKubectl, forbidden } from '../../../support/cli/kubectl';
import { type Manifest, ofKind } from '../../../support/manifests';

// test/integration/sentinel/refusals.test.ts reads real logs.

const CREATED = '2020-01-01T00:00:00Z';

const entry = (details: object = {}, address = '10.1.0.7') => ({
  count: 29,
  reason: 'auth',
  object: 'AUTH',
  username: 'worker',
  'age-seconds': 3.5,
  'client-info': `id=9 addr=${address}:51234 laddr=10.0.0.1:6379 name=addr=10.9.9.9:1 user=default`,
  ...details,
});

const clientPod = (name: string, namespace: string, ip: string, more: object = {}) => ({
  kind: 'Pod',
  metadata: { name, namespace, creationTimestamp: CREATED, ...more },
  spec: { containers: [] },
  status: { podIPs: [{ ip }] },
});

async function status(entries: object[], first: Faults['first'] = {}) {
  const log = `["default","worker"]\n${JSON.stringify(entries)}\n`;
  fakeKubectl(cluster({ first: { '^exec redis-0 [^]*ACL LOG': log, ...first } }));
  const { output = '', code } = await run(['status']);
  const json = String((await run(['status', '--output', 'json'])).output);
  return { text: output.replaceAll(/\s+/g, ' '), json, code };
}

describe('whom the network admits', () => {
  async function admits(props: RedisProps, ...more: object[]): Promise<string[]> {
    const objects: Manifest[] = render(props, 'redis', 'shop').objects;
    const { json, text } = await status([], {
      '^get statefulsets': ofKind(objects, 'StatefulSet'),
      '^get networkpolicies': [...ofKind(objects, 'NetworkPolicy'), ...more],
    });
    const { database } = JSON.parse(json).admits;
    expect(text).toContain(`admits ${database.join('; ')}`);
    return database;
  }
  const policy = (podSelector: object, ports?: object[]) => ({
    kind: 'NetworkPolicy',
    metadata: { name: 'own' },
    spec: {
      podSelector,
      policyTypes: ['Ingress'],
      ingress: [{ from: [{ ipBlock: { cidr: '10.7.0.0/16' } }], ports }],
    },
  });
  const CLOSED = { networkPolicy: { allowFrom: [] } };

  test('is the namespace by default, or the given peers, but no scraper', async () => {
    expect(await admits({})).toEqual([expect.stringMatching(/all pods in the release's/)]);
    const allowFrom = [Peer.podsIn('web', { app: 'site' })];
    expect(await admits({ networkPolicy: { allowFrom } })).toEqual([
      expect.stringMatching(/app=site.*web/),
    ]);
    expect(await admits(CLOSED)).toEqual([]);
  });

  test('is everyone without a policy', async () => {
    expect(await admits({ networkPolicy: { enabled: false } })).toEqual([
      expect.stringMatching(/all pods and addresses/),
    ]);
  });

  test("includes another owner's policy that opens a server's port", async () => {
    const range = [expect.stringContaining('10.7.0.0/16')];
    expect(await admits(CLOSED, policy({}))).toEqual(range);
    expect(await admits(CLOSED, policy({}, [{ port: 6000, endPort: 7000 }]))).toEqual(range);
    expect(await admits(CLOSED, policy({}, [{ port: 'redis' }]))).toEqual(range);
    expect(await admits(CLOSED, policy({}, [{ port: 80 }]))).toEqual([]);
    expect(await admits(CLOSED, policy({ matchLabels: { app: 'other' } }))).toEqual([]);
  });

  test('is not guessed, and is no problem, if the policies cannot be read', async () => {
    const { text, code } = await status([], {
      '^get networkpolicies': forbidden('list', 'networkpolicies'),
    });
    expect(text).not.toContain('admits');
    expect(text).toMatch(/Not seen:.*networkpolicies/);
    expect(code).toBe(0);
  });
});

describe('a refusal', () => {
  const own = (pod: object) => ({ '^get pods --output': [pod] });

  test('has its user and pod, and does not change the exit code', async () => {
    const { text, code } = await status([entry()], own(clientPod('web-1', 'shop', '10.1.0.7')));
    expect(text).toMatch(/WRONGPASS.*worker: 29 times.*web-1/);
    expect(code).toBe(0);
  });

  test('names a pod in another namespace, also by IPv6, or else the address', async () => {
    const entries = [entry({}, '[fd00::7]')];
    const lookup = 'status.podIP=fd00::7';
    const found = await status(entries, { [lookup]: [clientPod('web-1', 'other', 'fd00::7')] });
    expect(found.text).toContain('web-1 in other');
    const denied = await status(entries, { [lookup]: forbidden('list', 'pods') });
    expect(denied).toMatchObject({ text: expect.stringContaining('from fd00::7'), code: 0 });
  });

  test('does not blame a pod that got the address later, or the proxy', async () => {
    const later = { creationTimestamp: new Date().toISOString() };
    const reused = await status([entry()], own(clientPod('web-1', 'shop', '10.1.0.7', later)));
    expect(reused.text).not.toContain('web-1');
    const labels = { 'cdk8s-redis-ha/release': 'redis', 'app.kubernetes.io/component': 'proxy' };
    const proxied = await status([entry()], own(clientPod('p-1', 'shop', '10.1.0.7', { labels })));
    expect(proxied.text).toContain('a client of the proxy p-1');
  });

  test('shows no text that may be a secret', async () => {
    const { text, json } = await status([
      entry({ username: 'hunter2' }),
      entry({ reason: 'key', object: 'session:hunter2' }),
      entry({ reason: 'channel', object: 'hunter2' }),
      entry({ reason: 'key', object: '\u001b[2Jhunter2:x' }),
    ]);
    expect(text + json).not.toContain('hunter2');
    expect(JSON.parse(json).refusals).toHaveLength(4);
    expect(text).toContain('session:*');
  });

  test('is left out once it is old, and a flood stays short', async () => {
    expect((await status([entry({ 'age-seconds': 7200 })])).text).not.toContain('WRONGPASS');
    const flood = Array.from({ length: 128 }, (_, index) => entry({}, `10.1.0.${index}`));
    expect(JSON.parse((await status(flood)).json)).toMatchObject({ moreRefusals: 118 });
  });
});
