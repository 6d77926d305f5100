import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { splitPath } from '../../../../cli/release-file';
import { ENUMS } from '../../../../tables/props';
import { findFaults } from '../../../support/cli/release-file-messages';
import { FACTORIES, findProblems } from '../../../support/cli/release-files';

test('so do the messages about the props in refused.txt', () => {
  const notation = { ...ENUMS, ...FACTORIES };
  const files = readFileSync(join(__dirname, '..', '..', 'lib', 'refused.txt'), 'utf8')
    .split('\n')
    .filter(
      (line) => line.startsWith('{') && !/\b(new|k8s|kplus|Size|Duration|Cron|Cpu)\b/.test(line),
    )
    .map((line) => new Function(...Object.keys(notation), `return ${line}`))
    .map((make) => JSON.parse(JSON.stringify(make(...Object.values(notation)))));
  expect(files.length).toBeGreaterThan(150);
  expect(files.flatMap(findFaults)).toEqual([]);
});

test.each([
  ['storage: { persistentVolumeClaim: { size: 8GB } }', /^storage.persistentVolumeClaim.size: /],
  ['engine: { valkey: 9.10 }', /^engine.valkey: must be a string .* in quotes$/],
  // YAML reads these commits as 7222500 and 281170, which the fix must not suggest.
  ['labels: { commit: 72225e2 }', /; write it in quotes$/],
  ['labels: { commit: 0281170 }', /put a text in quotes$/],
  ['engine: redis:8', /^engine: .*; write it like \{ redis: '[\d.]+' \}$/],
  ['backups: {}', /; write backup \(allowed: kind, name, namespace, .*\bbackup, /],
  ['nodeSelector: { pool: data }', /; write placement.nodeSelector$/],
  ['resources: { limits: { memory: 1Gi } }', /; write resources: \{ redis: \{ memoryLimit: /],
  [
    'architecture: replication\nimage: { tag: 7.2.5 }',
    /Helm chart.*; convert them with .* import /,
  ],
  ['namespce: shop', /; write namespace \(allowed: /],
  ['auth: { fromSecret: { name: a } }', /; write secret$/],
  ['replicas: 3', /; write members\b/],
  ['maxmemoryPolicy: allkeys_lru', /; write allkeys-lru$/],
])('%s', (file, message) => {
  expect(findProblems(file)).toEqual([expect.stringMatching(message)]);
});

test('one run reports every unknown key', () => {
  const file = `
    memers: 3
    metrics: { enabeld: true, serviceMonitor: { intervall: 1s, lables: {} } }
    auth: { acl: { users: [{ name: a, keyss: [a] }, { name: b, chanels: [a] }] } }`;
  expect(findProblems(file).map((message) => message.replace(/.*; write (\w+).*/, '$1'))).toEqual(
    'members enabled interval labels keys channels'.split(' '),
  );
});

test('one run reports every refused directive, and no side effect of leaving one out', () => {
  const file = `
    redisConfig: { port: 1, hz: 20, bind: 0.0.0.0, timeout: 5m, daemonize: yes }
    sentinelConfig: { dir: /tmp }`;
  expect(findProblems(file).map((message) => splitPath(message.split(':')[0])[1])).toEqual(
    'port bind timeout daemonize dir'.split(' '),
  );
});
