import { run } from '../../cli';
import { version } from '../../package.json';

test.each(['--help', '-h', 'help'])('%s lists the commands', (word) => {
  expect(run([word]).output).toMatch(/^ {2}cdk8s-redis-ha synth FILE/m);
});

test('the help of a command is the help of all', () => {
  expect(run(['synth', '--help'])).toEqual(run(['--help']));
});

test('--version prints the version', () => {
  expect(run(['--version'])).toEqual({ output: `${version}\n` });
});

test('fails without a command, with the help', () => {
  expect(run([])).toEqual({ stderr: run(['--help']).output, code: 1 });
});

test.each<[string, string[], RegExp]>([
  ['a misspelled command', ['synht'], /^cdk8s-redis-ha: there is no command synht; write synth\n$/],
  [
    'an unknown command',
    ['deploy'],
    /^cdk8s-redis-ha: there is no command deploy; cdk8s-redis-ha --help lists all\n$/,
  ],
  ['an unknown option', ['synth', '--outptu', 'x'], /^cdk8s-redis-ha: Unknown option '--outptu'/],
  ['an option of another command', ['--output', 'x'], /^cdk8s-redis-ha: Unknown option '--output'/],
])('fails with %s', (_, words, message) => {
  expect(run(words)).toEqual({ stderr: expect.stringMatching(message), code: 1 });
});
