import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Yaml } from 'cdk8s';
import { Auth, Tls } from '../../lib';
import { render } from '../support';

// Whoever installs a release can read all of it before lunch. A new line of shell has to displace an old one.

it('a release with users, TLS and metrics has at most 300 lines of shell, comments and blank lines included', () => {
  const { files } = render({
    auth: Auth.acl(),
    tls: Tls.fromSecret('redis-tls'),
    metrics: { sentinel: true },
  });
  const scripts = Object.keys(files).filter((name) => name.endsWith('.sh'));
  expect(scripts).toContain('init.sh');
  expect(scripts.flatMap((name) => files[name].trimEnd().split('\n')).length).toBeLessThanOrEqual(
    300,
  );
});

it.each([
  ['verification', 80, ['jobs/verify.sh']],
  [
    'following a server, taking over and going back',
    200,
    ['source', 'follow-redis', 'follow-sentinel', 'take-over', 'go-back'].map(
      (name) => `follow/${name}.sh`,
    ),
  ],
])('the shell for %s has at most %i lines', (_, budget, scripts) => {
  const lines = scripts.flatMap((name) =>
    readFileSync(join(__dirname, '../../lib', name), 'utf8')
      .trimEnd()
      .split('\n'),
  );
  expect(lines.length).toBeLessThanOrEqual(budget);
});

it('the YAML of the default release has at most 1,000 lines', () => {
  expect(Yaml.stringify(...render().objects).split('\n').length).toBeLessThanOrEqual(1000);
});
