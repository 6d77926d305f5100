import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { App, Chart, JsonPatch } from 'cdk8s';
import { parse, parseAllDocuments } from 'yaml';
import { Redis } from '../../../lib';
import { parseBytes } from '../../../lib/core';
import { STRUCTS } from '../../../tables/props';
import { find, type Manifest, named, ofKind, podSpec, Rendered, render } from '../../support';
import { expectSame } from '../../support/chart/helm';
import { findCode, listPages, readSettingsExamples } from '../../support/markdown';
import { Network } from '../../support/network/network';
import { reaches } from '../../support/network/reachability';
import { notRun } from '../../support/not-run';
import { read, root } from '../../support/releases';

// The recipes of the documentation, with the real tools.

const PLATFORM_NOTES = 'docs/reference/platform-notes.md';

const folder = mkdtempSync(join(tmpdir(), 'tools-'));

const releases = join(__dirname, 'every-prop.yaml');
const parseObjects = (text: string): Manifest[] =>
  parseAllDocuments(text, { version: '1.1' })
    .map((document) => document.toJS())
    .filter((object) => object !== null);
const byName = (objects: readonly Manifest[]) =>
  Object.fromEntries(
    objects.map((each) => [`${each.kind} ${each.metadata.namespace}/${each.metadata.name}`, each]),
  );

function write(file: string, text: string): void {
  mkdirSync(dirname(join(folder, file)), { recursive: true });
  writeFileSync(join(folder, file), text);
}

const run = (program: string, ...args: string[]) =>
  execFileSync(program, args, { cwd: folder, encoding: 'utf8', stdio: 'pipe', maxBuffer: 2 ** 26 });

/** The code block of a how-to page that contains a text. */
function recipe(page: string, language: string, text: string): string {
  return findCode(`docs/how-to/${page}`, language, text);
}

function withTool(tool: string, tests: () => void): void {
  if (spawnSync(tool, ['version']).status === 0) describe(tool, tests);
  else notRun(`${tool} is not in PATH`);
}

let plain: string;
let expected: Record<string, Manifest>;
beforeAll(() => {
  write(
    'main.js',
    `require(${JSON.stringify(require.resolve('tsx/cjs'))});
const { App } = require(${JSON.stringify(require.resolve('cdk8s'))});
const { readReleases } = require(${JSON.stringify(join(root, 'cli', 'release-file'))});
const file = ${JSON.stringify(releases)};
const app = new App();
readReleases(require('node:fs').readFileSync(file, 'utf8'), file, app);
app.synth();`,
  );
  run(process.execPath, 'main.js');
  const { files, objects } = read('plain', join(folder, 'dist'));
  plain = Object.values(files).join('---\n');
  expected = byName(objects);
});

test('the releases of these tests set every prop', () => {
  const keys = parseObjects(readFileSync(releases, 'utf8')).flatMap(Object.keys);
  expect(Object.keys(STRUCTS.RedisProps).filter((prop) => !keys.includes(prop))).toEqual([]);
  expect(plain).toContain('{{ $value');
});

withTool('helm', () => {
  test('the small cache requests at most 256Mi, and has the size and host of the guide', () => {
    const values = recipe('install-with-helm.md', 'yaml', 'cache.yaml');
    write('cache.yaml', values);
    const text = run('helm', 'template', 'kv', join(root, 'chart'), '--values=cache.yaml');
    const objects = parseObjects(text);
    const requests: number[] = objects
      .filter((object) => object.kind === 'StatefulSet' || object.kind === 'Deployment')
      .flatMap((workload) => Array(workload.spec.replicas).fill(podSpec(workload)))
      .flatMap(({ containers }) => containers)
      .map(({ resources }) => parseBytes(resources.requests.memory));
    expect(requests.reduce((sum, each) => sum + each)).toBeLessThanOrEqual(parseBytes('256Mi'));
    const room = Number(/holds (\d+) MiB/.exec(values)?.[1]);
    const backlog = Number(/repl-backlog-size (\d+)mb/.exec(text)?.[1]);
    expect(text).toContain(`maxmemory ${room + backlog}mb`);
    expect(objects.map(({ metadata }) => metadata.name)).toContain('kv-master');
  });

  const examples = listPages('docs').flatMap(readSettingsExamples);

  test.each(examples)(
    '$yaml.page:$yaml.line: the YAML that is offered as Helm values makes the same objects',
    async ({ yaml }) => expect(await expectSame(parse(yaml.code))).toBe('equal'),
  );

  const expectSameObjects = (chart: string) =>
    expect(byName(parseObjects(run('helm', 'template', chart)))).toEqual(expected);

  test('renders the same objects after cdk8s synth --format helm', () => {
    const cdk8s = join(root, 'node_modules', '.bin', 'cdk8s');
    const format = ['--format', 'helm', '--chart-version', '1.0.0', '--output', 'chart'];
    run(cdk8s, 'synth', '--app', `"${process.execPath}" main.js`, '--no-check-upgrade', ...format);
    expectSameObjects('./chart');
  });

  test('renders the same objects after synth --output into its templates', () => {
    write('direct/Chart.yaml', '{ apiVersion: v2, name: direct, version: 1.0.0 }');
    write('direct/templates/redis.yaml', '');
    const cli = join(root, 'build', 'cli', 'main.js');
    run(process.execPath, cli, 'synth', releases, '--output', 'direct/templates/redis.yaml');
    expectSameObjects('./direct');
  });
});

test('a directory named templates is not escaped outside of a Helm chart', () => {
  const chart = new Chart(new App({ outdir: join(folder, 'templates') }), 'test');
  const { objects } = new Rendered(new Redis(chart, 'redis', { metrics: { dashboard: {} } }));
  expect(objects).toEqual(render({ metrics: { dashboard: {} } }).objects);
});

const withoutReadiness = (objects: Manifest[]) =>
  podSpec(find(objects, 'StatefulSet'))
    .containers.filter(({ readinessProbe }) => !readinessProbe)
    .map(({ name }) => name);

withTool('kustomize', () => {
  function build(kustomization: string, manifests: string): Manifest[] {
    write('base/kustomization.yaml', kustomization);
    write('base/dist/redis.k8s.yaml', manifests);
    return parseObjects(run('kustomize', 'build', 'base'));
  }

  test('builds the same objects', () => {
    const built = build('resources: [dist/redis.k8s.yaml]', plain);
    expect(byName(built)).toEqual(expected);
  });
});

test('a JSON patch adds a readiness probe to every container', () => {
  const { redis, objects } = render();
  expect(withoutReadiness(objects)).toContain('exporter');
  const code = recipe('gitops.md', 'ts', 'readinessProbe').replace(/^import .*/, '');
  new Function('redis', 'JsonPatch', code)(redis, JsonPatch);
  const patched = new Rendered(redis);
  expect(withoutReadiness(patched.objects)).toEqual([]);
  const { readinessProbe, ports } = patched.container('exporter');
  expect(readinessProbe.tcpSocket.port).toBe(ports[0].containerPort);
});

test.each(['169.254.7.127', 'fd16:9254:7127:1337:ffff:ffff:ffff:ffff'])(
  'the policy for a service mesh allows the probes of Istio ambient from %s',
  (address) => {
    const { redis } = render({ proxy: {}, metrics: { sentinel: true } }, 'redis', 'shop');
    const network = new Network(App.of(redis));
    const own = ofKind(network.objects, 'NetworkPolicy');
    const mesh = parse(findCode(PLATFORM_NOTES, 'yaml', '15008'));
    const probed = ['redis', 'redis-proxy'].flatMap((name) =>
      podSpec(network.workload(name)).containers.flatMap((container) =>
        [container.startupProbe, container.livenessProbe, container.readinessProbe]
          .flatMap((probe) => (probe?.httpGet ?? probe?.tcpSocket)?.port ?? [])
          .map((port) => named(container.ports, String(port)).containerPort)
          .map((port) => [network.pod(name), port] as const),
      ),
    );
    const allowed = (policies: Manifest<'NetworkPolicy'>[]) =>
      probed.filter(([pod, port]) => reaches(policies, { name: 'kubelet', address }, pod, port));
    expect(probed.length).toBeGreaterThan(2);
    expect(allowed(own)).toEqual([]);
    expect(allowed([...own, mesh])).toEqual(probed);
  },
);

test.each([
  { mesh: 'Istio ambient', port: 15008 },
  { mesh: 'Linkerd', port: 4143 },
])('the policy for $mesh admits the namespace, and no meshed pod of another', ({ port }) => {
  const { redis } = render({ proxy: {} }, 'redis', 'shop');
  const network = new Network(App.of(redis));
  const mesh = parse(findCode(PLATFORM_NOTES, 'yaml', `port: ${port}`));
  const policies = [...ofKind(network.objects, 'NetworkPolicy'), mesh];
  const [member, proxy] = [network.pod('redis'), network.pod('redis-proxy')];
  const client = { name: 'client', namespace: 'shop' };
  const stranger = { ...member, name: 'stranger', namespace: 'other' };

  expect(reaches(policies, proxy, member, port)).toBe(true);
  for (const pod of [member, proxy]) {
    expect(reaches(policies, client, pod, port)).toBe(true);
    expect(reaches(policies, stranger, pod, port)).toBe(false);
    expect(reaches(policies, pod, stranger, port)).toBe(false);
  }
});
