import { spawnSync } from 'node:child_process';

const APP = `
  require('tsx/cjs');
  const { App, Chart } = require('cdk8s');
  const { Auth, Redis, RedisCluster } = require('./lib');
  const app = new App();
  const auth = Auth.acl({ users: [{ name: 'idle' }] });
  new Redis(new Chart(app, 'one'), 'cache', { auth });
  new RedisCluster(new Chart(app, 'two'), 'shards', { auth });
  Redis.fromReleaseAttributes(new Chart(app, 'three'), 'other', { name: 'other', auth });
  const quiet = new Chart(app, 'four');
  quiet.node.setContext('cdk8s-redis-ha:quiet', true);
  new Redis(quiet, 'quiet', { auth });
  app.synthYaml();
`;

test('an app prints each warning once, but none of a quiet or referenced release', () => {
  const cwd = `${__dirname}/../../../..`;
  const { status, stderr } = spawnSync(process.execPath, ['-e', APP], { cwd, encoding: 'utf8' });
  expect(status).toBe(0);
  expect(stderr.match(/^.*(?=: .*idle)/gm)).toEqual(['[WARNING] cache', '[WARNING] shards']);
});
