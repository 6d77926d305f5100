// Whoever can create objects in a namespace chooses what an operator's command line reads there.
// These tests replace each field of kubectl's answers, and each line of a pod's replies.

import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { run } from '../../../cli';
import { Auth, BackupStore, Tls } from '../../../lib';
import { shortHash } from '../../../lib/core';
import { render } from '../../support';
import { at, cluster as backupCluster, folder, RDB } from '../../support/cli/backup-restore';
import { answer, FakeCluster } from '../../support/cli/cluster';
import { type Answer, fakeKubectl, type Script, skipWaits } from '../../support/cli/kubectl';
import { ShardedCluster } from '../../support/cli/sharded-cluster';

const FLAG = '--server=hostile';
const PATH = '../hostile';
const WORDS = 'a; hostile\nhostile';

const TIMEOUT_MS = 300_000;

jest.mock('node:timers/promises', () => ({ setTimeout: async () => {} }));

const originalFolder = process.cwd();
beforeEach(() => {
  mkdirSync(at('work'));
  process.chdir(at('work'));
});
afterEach(() => process.chdir(originalFolder));

/** Returns the text to put in a field. */
type Edit = (field: string, text: string) => string;

/** A field is named by its last two keys. JSON in a string, such as a descriptor, has fields too. */
function editFields(value: unknown, edit: Edit, keys: string[] = []): unknown {
  if (typeof value === 'string') {
    if (value.startsWith('{"')) return JSON.stringify(editFields(JSON.parse(value), edit, keys));
    return edit(keys.slice(-2).join('.'), value);
  }
  if (Array.isArray(value)) return value.map((item) => editFields(item, edit, keys));
  if (typeof value !== 'object' || value === null) return value;
  const parents = 'kind' in value ? [String(value.kind)] : keys;
  const entries = Object.entries(value).map(([key, child]) => {
    const name = key === 'metadata' ? `${parents.at(-1)}.metadata` : key;
    return [key, editFields(child, edit, [...parents, name])];
  });
  return Object.fromEntries(entries);
}

/** A line of a reply, other than a section's title. Captures any key, and the value. */
const REPLY_LINE = /^(?!===)(\w+[:=;])?(.+)/gm;

function editAnswer(reply: Answer, edit: Edit): Answer {
  if (reply instanceof Error || Buffer.isBuffer(reply)) return reply;
  if (typeof reply !== 'string' || reply.startsWith('{')) return editFields(reply, edit) as Answer;
  return reply.replaceAll(REPLY_LINE, (line, key = '', value) => key + edit(key || line, value));
}

/** A printed command or comment, on its own line or in a code span. */
const PRINTED_COMMAND = /(?<=^ *|Next: |`)(?:kubectl|helm|npx|#) [^`\n]*(?:\nhostile)?/gm;

function isHijacked(command: string): boolean {
  if (command.includes('\n')) return true;
  if (command.startsWith('#')) return false;
  const unquoted = command.replaceAll(/'[^']*'/g, '');
  return command.replaceAll("'", '').includes(` ${FLAG}`) || unquoted.includes('; hostile');
}

/** Deletes what a command wrote, and returns the files and archive entries that are out of place. */
function collectStrayFiles(): string[] {
  const strays = readdirSync(folder).filter((name) => name.includes('hostile'));
  for (const name of strays) rmSync(at(name));
  for (const name of readdirSync(at('work'))) {
    const file = at(`work/${name}`);
    if (name.endsWith('.tar.gz')) {
      const entries = execFileSync('tar', ['-Ptzf', file], { encoding: 'utf8' }).split('\n');
      strays.push(...entries.filter((entry) => entry.includes('../')));
    }
    rmSync(file);
  }
  return strays;
}

async function attempt(words: string[], script: Script) {
  jest.restoreAllMocks();
  skipWaits();
  const calls = fakeKubectl(script);
  const { output = '', stderr = '', code } = await run(words);
  const text = `${output}\n${stderr}`;
  const ownArguments = calls.flatMap(({ args }) =>
    args.includes('--') ? args.slice(0, args.indexOf('--')) : args,
  );
  const commands = text.match(PRINTED_COMMAND) ?? [];
  const writesFiles = readdirSync(at('work')).length > 0;
  const harm = [
    ...ownArguments.filter((word) => word.startsWith(FLAG)),
    ...commands.filter(isHijacked),
    ...collectStrayFiles(),
  ];
  const course = [code, calls.length, ...commands].join();
  return { text, code, harm, course, writesFiles };
}

/** Runs a command once to learn the fields, and then with each hostile text in each field. */
async function expectNoHarm(runWith: (edit: Edit) => ReturnType<typeof attempt>) {
  const fields = new Set<string>();
  const control = await runWith((field, text) => {
    fields.add(field);
    return text;
  });
  expect(control).not.toMatchObject({ code: 1 });
  expect(fields.size).toBeGreaterThan(10);
  const found = new Set<string>();
  // Most fields make no difference, so they share a run. If the command takes another course, one
  // field may have hidden the effect of another, and each half gets its own run.
  async function attack(targets: string[], hostile: string): Promise<void> {
    const result = await runWith((field, text) => (targets.includes(field) ? hostile : text));
    for (const harm of result.harm) found.add(harm);
    if (result.course === control.course || targets.length === 1) return;
    const middle = Math.floor(targets.length / 2);
    await attack(targets.slice(0, middle), hostile);
    await attack(targets.slice(middle), hostile);
  }
  await attack([...fields], FLAG);
  await attack([...fields], control.writesFiles ? PATH : WORDS);
  expect([...found]).toEqual([]);
  return control;
}

/** The scripts are left out, because they only make each run slower. */
function renderList(props: Parameters<typeof render>[0]): string {
  const list = { apiVersion: 'v1', kind: 'List', items: render(props, 'redis', 'shop').objects };
  let text = JSON.stringify(list, (key, value) => (key.endsWith('.sh') ? undefined : value));
  // A hashed name must match the files that are left.
  for (const { immutable, metadata, data } of JSON.parse(text).items) {
    if (!immutable) continue;
    const name = metadata.name.replace(/\w+$/, shortHash(JSON.stringify(data)));
    text = text.replaceAll(metadata.name, name);
  }
  return text;
}

const MANIFESTS = renderList({
  tls: Tls.fromSecret('tls'),
  backup: { schedule: '0 2 * * *', to: BackupStore.volume('store') },
});

function install(): FakeCluster {
  const cluster = new FakeCluster();
  for (const object of JSON.parse(MANIFESTS).items)
    cluster.add(object.kind, object.metadata.name, object);
  cluster.add('Secret', 'redis', { data: { 'redis-password': btoa('password') } });
  cluster.add('Secret', 'tls', {
    data: { 'tls.crt': 'YQ==', 'tls.key': 'YQ==', 'ca.crt': 'YQ==' },
  });
  cluster.add('PersistentVolumeClaim', 'store', { spec: {}, status: { phase: 'Bound' } });
  for (let tick = 0; tick < 5; tick++) cluster.tick();
  for (const [ordinal, pod] of cluster.all('Pod').entries()) {
    const { labels } = cluster.find('StatefulSet', 'redis').spec.template.metadata;
    const containerStatuses = [{ name: 'redis', restartCount: 0, state: { running: {} } }];
    Object.assign(pod.metadata.labels, labels);
    Object.assign(pod.status, { containerStatuses });
    cluster.find('Service', pod.metadata.name).spec.clusterIP = `10.0.0.${ordinal + 1}`;
  }
  cluster.first = { '^version': {}, '^get secrets .*--output=name': '' };
  return cluster;
}

const healthy = () => install().kubectl;

/** `status` has advice for it: a Helm upgrade is stuck, and a rotation is unfinished. */
function troubled(): Script {
  const cluster = install();
  const set = cluster.find('StatefulSet', 'redis');
  set.metadata.annotations = { 'meta.helm.sh/release-name': 'cache' };
  set.spec.template = structuredClone(set.spec.template);
  set.spec.template.spec.containers[0].image = 'redis:8.2.99';
  for (let tick = 0; tick < 5; tick++) cluster.tick();
  cluster.answers = [`${answer(0)}=== rotating\ndefault\n`];
  return cluster.kubectl;
}

const sharded = () => new ShardedCluster().kubectl;

test.each<[string, () => Script]>([
  ['status', troubled],
  ['status redis', sharded],
  ['report', healthy],
  ['cli -- PING', healthy],
  ['switchover --dry-run', healthy],
  ['rotate-password --dry-run', healthy],
  ['uninstall --dry-run --delete-data', healthy],
  ['diff ../new.json', healthy],
  ['apply ../new.json --dry-run', healthy],
  ['backup create --yes', healthy],
  ['backup download', backupCluster],
  ['backup download 2026-12-24T02-00-10Z', backupCluster],
  ['restore 2026-12-24T02-00-10Z --dry-run', backupCluster],
  ['promote --to redis-2 --yes', () => backupCluster({ isMasterLost: true })],
])(
  '%s takes what the cluster says as data',
  async (command, createCluster) => {
    writeFileSync(at('new.json'), MANIFESTS);
    await expectNoHarm((edit) => {
      const script = createCluster();
      return attempt(command.split(' '), async (call) => editAnswer(await script(call), edit));
    });
  },
  TIMEOUT_MS,
);

test(
  "diff's steps take what the files say as data",
  async () => {
    const files = {
      'old.json': renderList({ members: 5 }),
      'new.json': renderList({ auth: Auth.fromSecret('other') }),
    };
    const control = await expectNoHarm((edit) => {
      for (const [name, text] of Object.entries(files))
        writeFileSync(at(name), String(editFields(text, edit)));
      return attempt(['diff', at('old.json'), at('new.json')], () => undefined);
    });
    expect(control.text).toMatch(/copy_password .*kubectl -n shop scale/s);
  },
  TIMEOUT_MS,
);

test('a stored backup cannot choose the folder of its download', async () => {
  const listing = `shop.redis.3f9a1c2e\n${RDB.length};${PATH}.rdb\n`;
  const script = backupCluster({
    instead: ({ line }) => (line.includes('rclone lsf') ? listing : undefined),
  });
  expect((await attempt(['backup', 'download', `${PATH}.rdb`], script)).harm).toEqual([]);
});

test.each([FLAG, WORDS])("import's steps take the name %j as data", async (name) => {
  writeFileSync(at('values.yaml'), JSON.stringify({ fullnameOverride: name }));
  const words = ['import', at('values.yaml'), '--chart=bitnami/redis@20.1.0', '--names=new'];
  const { text, harm } = await attempt(words, () => undefined);
  expect(text).toContain('kubectl get secret');
  expect(harm).toEqual([]);
});

test('advice is for the cluster that the user has selected', async () => {
  const { text } = await attempt(['status', '--context=test', '--kubeconfig=a b'], troubled());
  expect(text).toContain("helm rollback cache -n shop --kube-context=test '--kubeconfig=a b'");
  expect(text).toContain("--finish -n shop --context=test '--kubeconfig=a b'");
  expect(text).not.toMatch(/ docs \S+ --context/);
});
