import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { devDependencies } from '../../../package.json';
import {
  expected,
  folder,
  home,
  language,
  packages,
  pacmak,
  run,
  there,
  yaml,
} from '../../support/language-packages';
import { root } from '../../support/releases';

language('Python', there('python3', '-m', 'venv', '--help'), () => {
  const cwd = join(folder, 'python');
  const python = join(cwd, 'environment', 'bin', 'python');

  beforeAll(() => {
    home('python');
    pacmak('python', { codeOnly: false });
    run(cwd, {}, 'python3', '-m', 'venv', 'environment');
    const [wheel] = execFileSync('find', [packages, '-name', '*.whl'], { encoding: 'utf8' })
      .trim()
      .split('\n');
    const plus = `cdk8s-plus-27==${devDependencies['cdk8s-plus-27']}`;
    const options = ['--quiet', '--disable-pip-version-check'];
    run(cwd, {}, python, '-m', 'pip', 'install', ...options, wheel, plus);
  }, 600_000);

  test.each([
    ['minimal', 'redis.k8s.yaml'],
    ['secured', 'shop.k8s.yaml'],
  ])('examples/%s/main.py writes what main.ts beside it writes', (example, file) => {
    run(cwd, {}, python, join(root, 'examples', example, 'main.py'));
    expect(yaml(cwd, file)).toBe(expected(example, file));
  });

  test('the package has the command for release files', () => {
    const command = join(cwd, 'environment', 'bin', 'cdk8s-redis-ha');
    expect(run(cwd, {}, command, 'synth', join(root, 'examples', 'minimal', 'release.yaml'))).toBe(
      expected('minimal', 'redis.k8s.yaml'),
    );
  });

  test('a refusal arrives with its whole text', () => {
    const program =
      'from cdk8s import App, Chart; from cdk8s_redis_ha import Redis; Redis(Chart(App(), ' +
      '"redis"), "redis", members=2)';
    expect(() => run(cwd, {}, python, '-c', program)).toThrow(
      'members: losing one of two members leaves no majority, so failover is impossible (got ' +
        '2, allowed: 1, 3, 5, 7 or 9); use 3, or 5 to tolerate two failures',
    );
  });
});
