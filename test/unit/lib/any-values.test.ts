import { Lazy } from 'cdk8s';
import * as fc from 'fast-check';
import { Engine, type k8s, type RedisProps } from '../../../lib';
import { STRUCTS } from '../../../tables/props';
import { refusal, render } from '../../support';
import { faults } from '../../support/schema';

// Values of the wrong shape, from JavaScript, `any`, or YAML that is read at run time. refused.txt
// shows the refusals.

// biome-ignore lint/suspicious/noExplicitAny: values that types cannot stop
type Anything = any;

const redis = (props: Anything) => render(props as RedisProps);

test.each([
  '8.6',
  '8.6.6',
  '8.6-alpine',
  '8.6-alpine3.22',
  '8.6.6-bookworm',
  '8.8-rc1',
  '8.8-m02-alpine',
])('%s is a tag of the official image', (tag) => {
  expect(Engine.redis(tag).version).toBe(tag);
});

test('fails for an invalid namespace, and for a namespace that is resolved too late', () => {
  expect(refusal(() => render({}, 'redis', 'My Shop'))).toMatch(
    /^namespace: not a valid namespace name \(got "My Shop"/,
  );
  const late = Lazy.any({ produce: () => 'shop' });
  expect(refusal(() => render({}, 'redis', late))).toMatch(/^namespace: must be a string /);
});

test('numbers and booleans of directives are written as the server has them', () => {
  const rendered = redis({
    redisConfig: {
      maxclients: 100,
      'lazyfree-lazy-user-del': true,
      activerehashing: false,
      hz: '10',
    },
  });
  expect(rendered.directives('redis.conf')).toEqual(
    expect.arrayContaining([
      'maxclients 100',
      'lazyfree-lazy-user-del yes',
      'activerehashing no',
      'hz 10',
    ]),
  );
});

test("a native sidecar keeps its restartPolicy, and takes another schema's quantities", () => {
  const quantity = { value: '1Gi' } as k8s.Quantity;
  const agent: k8s.Container = {
    name: 'agent',
    image: 'agent:1',
    restartPolicy: 'Always',
    resources: { limits: { memory: quantity } },
  };
  const rendered = redis({
    pod: { initContainers: [agent], volumes: [{ name: 'x', image: { reference: 'data:1' } }] },
  });
  expect(rendered.container('agent')).toMatchObject({
    restartPolicy: 'Always',
    resources: { limits: { memory: '1Gi' } },
  });
  expect(rendered.pod.volumes).toContainEqual({ name: 'x', image: { reference: 'data:1' } });
});

describe('arbitrary values', () => {
  const values = fc.oneof(
    fc.jsonValue({ maxDepth: 3 }) as fc.Arbitrary<unknown>,
    fc.constantFrom<unknown>(
      null,
      true,
      false,
      0,
      -1,
      1.5,
      3,
      '',
      '8Gi',
      'redis',
      [],
      {},
      [{}],
      [{ name: 'a' }],
      { name: 'a' },
      { enabled: false },
    ),
    fc.array(
      fc.dictionary(
        fc.constantFrom('name', 'image', 'value', 'mountPath', 'emptyDir', 'ports', 'env'),
        fc.jsonValue({ maxDepth: 2 }) as fc.Arbitrary<unknown>,
      ),
      { maxLength: 3 },
    ),
    fc.dictionary(
      fc.constantFrom(
        'enabled',
        'port',
        'labels',
        'downAfter',
        'redis',
        'affinity',
        'allowFrom',
        'serviceMonitor',
        'sidecars',
        'image',
        'nodeSelector',
      ),
      fc.jsonValue({ maxDepth: 2 }) as fc.Arbitrary<unknown>,
    ),
  );

  test.each(Object.keys(STRUCTS.RedisProps))(
    '%s: a refusal with its path, or YAML that the API server accepts',
    async (prop) => {
      await fc.assert(
        fc.property(values, (value) => {
          const rendered = attempt({ [prop]: value });
          if (typeof rendered !== 'string') expect(rendered.objects.flatMap(faults)).toEqual([]);
          else if (
            !/^.+: [^A-Z].* \(got .*(, allowed: .+\); .*[^.]|\); .*[^.] \(allowed: .+\))$/s.test(
              rendered,
            )
          )
            throw new Error(`not a refusal: ${rendered}`);
        }),
        { numRuns: 25 },
      );
    },
  );

  function attempt(props: Anything) {
    try {
      return redis(props);
    } catch (error) {
      return (error as Error).message;
    }
  }
});
