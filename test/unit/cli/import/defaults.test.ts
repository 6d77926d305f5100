// What a chart does although its values do not say so, or say it with a blank.

import { formatReport, importRelease, readFiles, type Tree } from '../../../../cli/import';
import { dangerousKeys, imported, importFiles } from '../../../support/import';

test('Bitnami 24 loads Search and JSON, unless the values replace its configuration', () => {
  const modules = (values: string, version: string) =>
    imported(values, { chart: `bitnami/redis@${version}` }).release.modules;
  expect(modules('{}', '24.0.4')).toEqual(['SEARCH', 'JSON']);
  expect(modules('commonConfiguration: appendonly yes', '24.0.4')).toBeUndefined();
  expect(modules('{}', '23.1.1')).toBeUndefined();
});

test.each([
  ['bitnami/redis@24.9.9', []],
  ['bitnami/redis@25.0.0', ['chart-version']],
  ['cloudpirates/redis@1.0.0', ['chart-version']],
])('the chart %s is dangerous only if it is newer than what import knows', (chart, expected) => {
  expect(dangerousKeys(imported('{}', { chart }))).toEqual(expected);
});

describe("an installed release's own defaults", () => {
  const installed = (computedValues: Tree, values: Tree = {}) =>
    importRelease({ values, computedValues }, { chart: 'bitnami/redis@23.1.1' }).release;

  test('replace those that import knows', () => {
    const release = installed({
      architecture: 'standalone',
      commonConfiguration: 'appendonly yes\nloadmodule /lib/redisbloom.so',
      master: { disableCommands: [], persistence: { size: '20Gi' } },
    });
    expect(release).toMatchObject({
      members: 1,
      modules: ['BLOOM'],
      storage: { persistentVolumeClaim: { size: '20Gi' } },
    });
    expect(release.redisConfig).toBeUndefined();
  });

  test('do not bring back what the values remove', () => {
    // Helm leaves a null out of the computed values.
    const release = installed({ master: {} }, { master: { disableCommands: null } });
    expect(release.redisConfig).toBeUndefined();
  });
});

test.each(['{}', 'replica: { replicaCount: 3 }'])(
  '%s: the report tells of the fourth pod',
  (text) => {
    expect(formatReport(imported(text))).toMatch(/members: 3 instead of the 4 pods/);
  },
);

test("a directive's choice may be in any case", () => {
  const values =
    'commonConfiguration: "maxmemory 50mb\\nmaxmemory-policy ALLKEYS-LRU\\nappendonly YES"';
  expect(imported(values)).toMatchObject({
    release: { maxmemoryPolicy: 'allkeys-lru', redisConfig: { appendonly: true } },
    refusals: [],
  });
});

test('--adopt keeps the PVCs of a chart that would delete them', () => {
  const policy = 'persistentVolumeClaimRetentionPolicy: { enabled: true, whenDeleted: Delete }';
  const file = (adopt: boolean) => imported(`master: { ${policy} }`, { adopt }).file;
  expect(file(false)).toContain('retentionWhenDeleted: DELETE');
  expect(file(true)).not.toContain('DELETE');
});

test("the password is copied from the key that redis-ha's values name", () => {
  const values = '{ auth: true, authKey: redis.key, redisPassword: a }';
  const { steps } = imported(values, { chart: 'redis-ha', keepNames: false });
  expect(steps.join()).toContain("jsonpath='{.data.redis\\.key}'");
});

describe("an Application's valueFiles", () => {
  const application = `{ apiVersion: v1, kind: Application, spec: { source: {
    chart: redis, targetRevision: 20.1.0, repoURL: bitnami,
    helm: { valueFiles: [$values/a/base.yaml, prod.yaml], valuesObject: { fullnameOverride: own } } } } }`;
  const files = [
    { name: 'app.yaml', text: application },
    { name: 'prod.yaml', text: '{ fullnameOverride: prod, replica: { replicaCount: 4 } }' },
    { name: 'base.yaml', text: 'replica: { replicaCount: 6 }' },
  ];

  test('count in its order, beneath its own values, if they are all given', () => {
    const result = importRelease(readFiles(files));
    expect(result.release).toMatchObject({ name: 'own', members: 5 });
    expect(dangerousKeys(result)).toEqual([]);
  });

  test('are dangerous if one is missing', () => {
    expect(dangerousKeys(importRelease(readFiles(files.slice(0, 2))))).toEqual(['helm.valueFiles']);
    expect(dangerousKeys(importFiles(application))).toEqual(['helm.valueFiles']);
  });
});
