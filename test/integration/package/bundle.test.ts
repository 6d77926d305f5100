import { execFileSync } from 'node:child_process';
import { tmpdir } from 'node:os';
import { runInNewContext } from 'node:vm';
import { type BuildOptions, buildSync } from 'esbuild';
import { BROWSER_OPTIONS as browser } from '../../../tools/playground/options';
import { root } from '../../support/releases';

// A minified bundle of the compiled library writes the same bytes as the library itself.

const contents = `
const { App, Chart } = require('cdk8s');
const { Auth, BackupStore, Peer, Redis, Tls } = require('./build/lib');
const app = new App();
const redis = new Redis(new Chart(app, 'redis', { namespace: 'shop' }), 'redis', {
  auth: Auth.acl({ users: [{ name: 'orders', keys: ['order:*'] }] }),
  tls: Tls.certManager({ issuerRef: { name: 'ca' }, ipAddresses: ['2001:db8::1'] }),
  proxy: {},
  metrics: { alerts: {}, dashboard: {} },
  backup: { schedule: '0 2 * * *', to: BackupStore.volume('backups') },
  verification: {},
});
redis.allowFrom(Peer.addresses('192.0.2.0/24'));
console.log(app.synthYaml());
`;

const node = (input: string, cwd: string) =>
  execFileSync(process.execPath, ['-'], { input, cwd, encoding: 'utf8', maxBuffer: 2 ** 24 });
const expected = node(contents, root);

function bundle(options: BuildOptions): string {
  const stdin = { contents, resolveDir: root };
  return buildSync({ ...options, stdin, minify: true, write: false }).outputFiles[0].text;
}

test('for Node, far from the files of the package', () => {
  expect(expected).toContain('kind: CronJob');
  expect(node(bundle({ bundle: true, platform: 'node' }), tmpdir())).toBe(expected);
});

test('for a browser, without any module or global of Node', () => {
  let printed = '';
  const log = (text: string) => (printed += `${text}\n`);
  runInNewContext(bundle(browser), { console: { log }, URL, TextEncoder, structuredClone });
  expect(printed).toBe(expected);
});
