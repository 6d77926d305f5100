import { listLiteralSecrets, needsDecision } from '../../../../cli/import';
import { dangerousKeys, imported, importFixtures } from '../../../support/import';

const sidecar = (name: string, value: string) =>
  `master: { sidecars: [{ name: a, image: a, env: [{ name: ${name}, value: '${value}' }] }] }`;

test.each([
  ['a variable SECRET_KEY', sidecar('SECRET_KEY', 'hunter2')],
  ['a header', sidecar('HEADER', 'Authorization: Bearer hunter2')],
  ['a variable SECRET', sidecar('SECRET', 'hunter2')],
  ['a short password in a variable', `auth: { password: hunter2 }\n${sidecar('A', 'hunter2')}`],
  [
    'the password in place of its key',
    'auth: { password: hunter2-long, existingSecret: a, existingSecretPasswordKey: hunter2-long }',
  ],
])('import leaves out %s, and says so', (_, values) => {
  const result = imported(values);
  expect(JSON.stringify(result)).not.toContain('hunter2');
  expect(needsDecision(result)).toBe(true);
});

test.each([
  ['S3cr3tPassw0rd', ['auth.existingSecretPasswordKey']],
  ['redis-password', []],
  ['REDIS_PASSWORD.v2', []],
])("import asks about the Secret's key %s only if it may be a password", (key, expected) => {
  const values = `auth: { existingSecret: a, existingSecretPasswordKey: ${key} }`;
  expect(dangerousKeys(imported(values))).toEqual(expected);
});

test('the playground finds a literal password in a release file, but no reference to one', () => {
  const env = [
    { name: 'API_TOKEN', valueFrom: { secretKeyRef: { name: 'a', key: 'token' } } },
    { name: 'REDIS_PASSWORD', value: 'hunter2' },
  ];
  const release = { auth: { fromSecret: { secret: 'a' } }, pod: { env } };
  expect(listLiteralSecrets(release)).toEqual(['pod.env[1]']);
  expect(importFixtures().flatMap(({ result }) => listLiteralSecrets(result.release))).toEqual([]);
});
