import { COMMANDS, outcome, repeated } from '../../support/cli/any-input';

test.each(
  Object.entries({
    'unknown keys': repeated(20_000, (n) => `key${n}: 1`),
    'refused directives': `redisConfig:\n${repeated(5000, (n) => `  key${n}: 1`)}`,
    aliases: `a: &a 1\nb:\n${repeated(20_000, () => '  - *a')}`,
    'documents with mistakes': repeated(10_000, () => '---\nmembers: 2'),
    'wildcards in a channel':
      'auth: { acl: { users: [{ name: a, keys: [a], ' +
      `channels: ['${'*?'.repeat(18)}${'a'.repeat(3000)}'] }] } }`,
    'letters in a value': `masterName: ${'a:'.repeat(200_000)}!`,
  }),
)('synth is not slowed down by thousands of %s', async (_, text) => {
  // CPU time, because other tests run beside this one. Each took over 25 seconds, or could.
  const before = process.cpuUsage();
  const { stderr } = await outcome(COMMANDS.synth, text);
  expect(process.cpuUsage(before).user / 1e6).toBeLessThan(8);
  expect(stderr.length).toBeLessThan(100_000);
});

test.each([
  {
    name: 'diff refuses 6 MB of numbers',
    command: COMMANDS.diff,
    text: `apiVersion: v1\nkind: List\nitems: [${'1,'.repeat(3_000_000)}]`,
    result: { code: 1, stderr: expect.stringMatching(/limit of \d+ keys, values and separators/) },
  },
  {
    name: 'import takes 10,000 variables',
    command: COMMANDS.import,
    text: `master:\n  extraEnvVars:\n${repeated(10_000, (n) => `    - { name: V${n}, value: x }`)}`,
    result: { code: 2, stderr: expect.stringContaining('V9999') },
  },
])('$name in seconds', async ({ command, text, result }) => {
  // Each took over 30 seconds.
  const before = process.cpuUsage();
  expect(await outcome(command, text)).toMatchObject(result);
  expect(process.cpuUsage(before).user / 1e6).toBeLessThan(15);
});
