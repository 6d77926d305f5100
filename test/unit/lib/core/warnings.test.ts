import { App, Chart } from 'cdk8s';
import { Auth, Redis, RedisCluster } from '../../../../lib';

test('an app prints each warning once, but none of a quiet or referenced release', () => {
  const warn = jest.spyOn(console, 'warn').mockImplementation();
  const app = new App();
  const auth = Auth.acl({ users: [{ name: 'idle' }] });
  new Redis(new Chart(app, 'one'), 'cache', { auth });
  new RedisCluster(new Chart(app, 'two'), 'shards', { auth });
  Redis.fromReleaseAttributes(new Chart(app, 'three'), 'other', { name: 'other', auth });
  const quiet = new Chart(app, 'four');
  quiet.node.setContext('cdk8s-redis-ha:quiet', true);
  new Redis(quiet, 'quiet', { auth });
  app.synthYaml();
  const printed = warn.mock.calls.join('\n');
  expect(printed.match(/^.*(?=: .*idle)/gm)).toEqual(['[WARNING] cache', '[WARNING] shards']);
});
