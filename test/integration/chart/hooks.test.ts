// Helm deletes a hook as its delete policy says, and creates hooks in the order of their weights.
// Without a policy, it keeps the object until it creates the same hook again.

import { templateOn } from '../../support/chart/api-server';
import { HELMS, template } from '../../support/chart/helm';
import { renderStandIn } from '../../support/chart/stand-in';
import type { Manifest } from '../../support/manifests';

interface Hook {
  readonly events: string;
  readonly deletePolicy?: string;
  readonly weight: number;
}

const [program] = HELMS;

const DELETED_AFTER_SUCCESS = 'before-hook-creation,hook-succeeded';

/** All hooks among the objects, by kind and name. */
function hooksOf(objects: Manifest[] = []): Record<string, Hook> {
  const hooks: Record<string, Hook> = {};
  for (const { kind, metadata } of objects) {
    const { annotations = {} } = metadata;
    if (annotations['helm.sh/hook'] === undefined) continue;
    hooks[`${kind} ${metadata.name}`] = {
      events: annotations['helm.sh/hook'],
      deletePolicy: annotations['helm.sh/hook-delete-policy'],
      weight: Number(annotations['helm.sh/hook-weight'] ?? 0),
    };
  }
  return hooks;
}

function hook(events: string, deletePolicy?: string): Hook {
  return { events, deletePolicy, weight: expect.any(Number) };
}

function expectCreatedLast(hooks: Record<string, Hook>, name: string): void {
  const notEarlier = Object.keys(hooks).filter((key) => hooks[key].weight >= hooks[name].weight);
  expect(notEarlier).toEqual([name]);
}

describe('the hooks of an install', () => {
  let hooks: Record<string, Hook>;
  beforeAll(async () => {
    const { objects } = await templateOn([], { proxy: {} }, { program });
    hooks = hooksOf(objects);
  });

  test('are only the Secret, which stays', () => {
    expect(hooks).toEqual({ 'Secret redis': hook('pre-install,pre-upgrade') });
  });

  test("come before a parent's hooks of the default weight, which may need the password", () => {
    expect(hooks['Secret redis'].weight).toBeLessThan(0);
  });
});

describe('the hooks of an adoption', () => {
  let hooks: Record<string, Hook>;
  beforeAll(async () => {
    const old = await renderStandIn();
    const { objects } = await templateOn(old, { adopt: {}, proxy: {} }, { program });
    hooks = hooksOf(objects);
  });

  test("keep the PVC with the copy and the Job's log, and nothing else", () => {
    expect(hooks).toEqual({
      'PersistentVolumeClaim data-redis-0': hook('pre-upgrade', 'hook-failed'),
      'Job redis-adopt': hook('pre-upgrade'),
      'ConfigMap redis-adopt': hook('pre-upgrade', DELETED_AFTER_SUCCESS),
      'NetworkPolicy redis-adopt': hook('pre-upgrade', DELETED_AFTER_SUCCESS),
    });
  });

  test('create the Job after everything that it needs', () => {
    expectCreatedLast(hooks, 'Job redis-adopt');
  });

  test("stop writes only after a parent's hooks of the default weight", () => {
    expect(hooks['Job redis-adopt'].weight).toBeGreaterThan(0);
  });
});

describe('the hooks of `helm test`', () => {
  let hooks: Record<string, Hook>;
  beforeAll(async () => {
    const { objects } = await template({}, { flags: [] });
    hooks = hooksOf(objects);
  });

  test("keep the pod's log, and nothing else", () => {
    expect(hooks).toEqual({
      'Pod redis-test': hook('test'),
      'ConfigMap redis-test': hook('test', DELETED_AFTER_SUCCESS),
      'NetworkPolicy redis-test': hook('test', DELETED_AFTER_SUCCESS),
    });
  });

  test('create the pod after everything that it needs', () => {
    expectCreatedLast(hooks, 'Pod redis-test');
  });
});
