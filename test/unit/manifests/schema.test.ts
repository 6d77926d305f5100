import { type Manifest, podSpec } from '../../support/manifests';
import { all, titled } from '../../support/releases';
import { faults } from '../../support/schema';

const objects = titled(all());

test.each(objects)('%s has only fields that Kubernetes knows, of the right types', (_, object) => {
  expect(faults(object)).toEqual([]);
});

describe('the check itself', () => {
  const [, statefulSet] = objects.find(([, { kind }]) => kind === 'StatefulSet') ?? [];
  const changed = (change: (copy: Manifest<'StatefulSet'>) => void): string => {
    const copy = structuredClone(statefulSet as Manifest<'StatefulSet'>);
    change(copy);
    return faults(copy).join('\n');
  };

  test('fails on an unknown field', () => {
    expect(
      changed((copy) => Object.assign(podSpec(copy).containers[0], { securityContex: {} })),
    ).toContain('securityContex');
  });

  test('fails on a wrong type', () => {
    expect(changed((copy) => (copy.spec.replicas = '3' as never))).toContain(
      '/spec/replicas must be integer',
    );
  });

  test('fails on a missing required field', () => {
    expect(changed((copy) => Reflect.deleteProperty(copy.spec, 'selector'))).toContain(
      "must have required property 'selector'",
    );
  });

  test('fails on null where a quantity belongs', () => {
    expect(
      changed((copy) => (podSpec(copy).containers[0].resources.limits.memory = null as never)),
    ).toContain('/limits/memory must be');
  });

  test('fails on a field that only a server writes', () => {
    expect(changed((copy) => Object.assign(copy, { status: {} }))).toContain('status');
  });
});
