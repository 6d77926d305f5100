import type { k8s } from 'cdk8s-plus-27';
import type { RedisProps } from '../../../../../lib';
import { render } from '../../../../support';

const volume: k8s.Volume = { name: 'modules', emptyDir: {} };
const mount: k8s.VolumeMount = { name: 'modules', mountPath: '/modules' };

describe('additions of users', () => {
  it('come after those of the release', () => {
    const { pod } = render({
      pod: {
        sidecars: [{ name: 'proxy', image: 'b:1', ports: [{ containerPort: 8080 }] }],
        initContainers: [{ name: 'prepare', image: 'a:1' }],
        volumeMounts: [mount],
        volumes: [volume],
        env: [{ name: 'TZ', value: 'UTC' }],
      },
    });
    const [redis, sentinel, ...others] = pod.containers;
    expect(redis.env.at(-1)).toEqual({ name: 'TZ', value: 'UTC' });
    expect(redis.volumeMounts.at(-1)).toEqual(mount);
    expect(sentinel.env).toHaveLength(2);
    expect(sentinel.volumeMounts).not.toContainEqual(mount);
    expect(others.map(({ name }: { name: string }) => name)).toEqual(['exporter', 'proxy']);
    expect(pod.initContainers.map(({ name }: { name: string }) => name)).toEqual(['prepare']);
    expect(pod.volumes.at(-1)).toEqual({ name: 'modules', emptyDir: {} });
  });

  it('can mount a volume of the release at another path', () => {
    const own = { name: 'data', mountPath: '/backup', subPath: 'backup' };
    expect(render({ pod: { volumeMounts: [own] } }).container('redis').volumeMounts).toContainEqual(
      own,
    );
  });

  it('has a security context unless it sets one', () => {
    const restricted = { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } };
    const own = { readOnlyRootFilesystem: true };
    const rendered = render({
      pod: {
        sidecars: [
          { name: 'a', image: 'a:1', securityContext: undefined },
          { name: 'b', image: 'a:1' },
          { name: 'c', image: 'a:1', securityContext: own },
        ],
        initContainers: [{ name: 'prepare', image: 'a:1', securityContext: undefined }],
      },
    });
    for (const name of ['prepare', 'a', 'b'])
      expect(rendered.container(name).securityContext).toEqual(restricted);
    expect(rendered.container('c').securityContext).toEqual(own);
  });

  it.each<[string, RedisProps]>([
    [
      'one port by TCP and by UDP',
      {
        pod: {
          sidecars: [
            {
              name: 'a',
              image: 'a:1',
              ports: [{ containerPort: 8125, protocol: 'UDP' }, { containerPort: 8125 }],
            },
          ],
        },
      },
    ],
    [
      'the port of redis by UDP',
      {
        pod: {
          sidecars: [
            { name: 'a', image: 'a:1', ports: [{ containerPort: 6379, protocol: 'UDP' }] },
          ],
        },
      },
    ],
    [
      'the port of redis in an init container, which ends before',
      { pod: { initContainers: [{ name: 'a', image: 'a:1', ports: [{ containerPort: 6379 }] }] } },
    ],
    [
      'a volume without a source, which is an empty directory',
      { pod: { volumes: [{ name: 'a', configMap: undefined }] } },
    ],
  ])('takes %s', (_, props) => {
    expect(() => render(props)).not.toThrow();
  });

  it("can use the exporter's port without an exporter", () => {
    const sidecars = [{ name: 'own-exporter', image: 'a:1', ports: [{ containerPort: 9121 }] }];
    expect(() => render({ pod: { sidecars }, metrics: { enabled: false } })).not.toThrow();
  });
});
