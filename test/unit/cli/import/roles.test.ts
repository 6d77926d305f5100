// Without Sentinel, Bitnami's charts configure the master and the replicas apart. A release has one
// pod template for all members.

import { needsDecision } from '../../../../cli/import';
import { valueAt } from '../../../../cli/import/tree';
import { dangerousKeys, imported } from '../../../support/import';

describe.each([
  ['bitnami/redis', 'master', 'replica'],
  ['bitnami/redis@12.0.0', 'master', 'slave'],
  ['bitnami/valkey', 'primary', 'replica'],
])('%s', (chart, master, replica) => {
  const importRoles = (ofMaster: object, ofReplicas: object, others = {}) =>
    imported(JSON.stringify({ [master]: ofMaster, [replica]: ofReplicas, ...others }), { chart });

  describe.each([
    ['nodeSelector', 'placement.nodeSelector'],
    ['podLabels', 'pod.memberLabels'],
    ['podAnnotations', 'pod.memberAnnotations'],
  ])('%s', (key, prop) => {
    test("an entry that differs is dangerous, and all members get the master's", () => {
      const found = importRoles(
        { [key]: { 'example.org/pool': 'on-demand', disk: 'ssd' } },
        { [key]: { 'example.org/pool': 'spot', disk: 'ssd' } },
      );
      const entries = found.entries.filter(({ part }) => part === 'example.org/pool');
      expect(entries.map(({ outcome }) => outcome)).toEqual(['converted', 'dangerous']);
      expect(dangerousKeys(found)).toEqual([`${replica}.${key}`]);
      expect(valueAt(found.release, prop)).toEqual({
        'example.org/pool': 'on-demand',
        disk: 'ssd',
      });
    });

    test('equal entries are silent', () => {
      const found = importRoles(
        { [key]: { tier: 1, worker: '', removed: null } },
        { [key]: { worker: '', tier: '1' } },
      );
      expect(needsDecision(found)).toBe(false);
      expect(valueAt(found.release, prop)).toEqual({ tier: '1', worker: '' });
    });
  });

  test('a nodeSelector entry that only one role has is dangerous', () => {
    const pinned = { nodeSelector: { 'kubernetes.io/hostname': 'n1' } };
    expect(dangerousKeys(importRoles(pinned, {}))).toEqual([`${master}.nodeSelector`]);
    expect(dangerousKeys(importRoles({}, pinned))).toEqual([`${replica}.nodeSelector`]);
    const removed = importRoles(
      { nodeSelector: { a: 'b', c: 'd' } },
      { nodeSelector: { a: 'b', c: null } },
    );
    expect(dangerousKeys(removed)).toEqual([`${master}.nodeSelector`]);
  });

  test('labels that only one role has are merged, and each Service keeps its own', () => {
    const found = importRoles(
      { podLabels: { a: 'b' }, service: { annotations: { role: 'writes' } } },
      { podLabels: { c: 'd' }, service: { annotations: { role: 'reads' } } },
    );
    expect(needsDecision(found)).toBe(false);
    expect(found.release).toMatchObject({
      pod: { memberLabels: { a: 'b', c: 'd' } },
      services: { replicas: { annotations: { role: 'reads' } } },
    });
  });

  test('the roles are not compared if the chart reads only one', () => {
    const single = chart.includes('@12')
      ? { cluster: { enabled: false } }
      : { architecture: 'standalone' };
    for (const mode of [single, { sentinel: { enabled: true } }]) {
      const found = importRoles({ nodeSelector: { a: 'b' } }, { nodeSelector: { c: 'd' } }, mode);
      expect(dangerousKeys(found)).toEqual([]);
    }
  });
});
