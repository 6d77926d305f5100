import type { RedisContainerResources, SentinelResourcesProps } from '../../../../../lib';
import { render } from '../../../../support';

const rendered = (resources: SentinelResourcesProps, container: string) =>
  render({ resources }).container(container).resources;

describe('defaults', () => {
  it.each([
    ['redis', { requests: { cpu: '100m', memory: '1Gi' }, limits: { memory: '1Gi' } }],
    ['sentinel', { requests: { cpu: '100m', memory: '32Mi' }, limits: { memory: '128Mi' } }],
    ['exporter', { requests: { cpu: '10m', memory: '16Mi' }, limits: { memory: '64Mi' } }],
  ])('of %s', (container, resources) => {
    expect(rendered({}, container)).toEqual(resources);
  });

  it('follow limits that are lower', () => {
    expect(rendered({ sentinel: { memoryLimit: '24Mi', cpuLimit: '50m' } }, 'sentinel')).toEqual({
      requests: { cpu: '50m', memory: '24Mi' },
      limits: { cpu: '50m', memory: '24Mi' },
    });
  });

  it("make redis' memory request follow its limit, so that the memory is reserved", () => {
    expect(rendered({ redis: { memoryLimit: '2Gi' } }, 'redis').requests.memory).toBe('2Gi');
  });
});

describe('every prop is rendered', () => {
  const allProps: Required<Omit<RedisContainerResources, 'requests' | 'limits'>> = {
    cpuRequest: '333m',
    cpuLimit: '3',
    memoryRequest: '555Mi',
    memoryLimit: '777Mi',
    ephemeralStorageRequest: '1Gi',
    ephemeralStorageLimit: '2Gi',
  };

  it.each(['redis', 'sentinel', 'exporter'] as (keyof Required<SentinelResourcesProps>)[])(
    'of %s',
    (container) => {
      expect(rendered({ [container]: allProps }, container)).toEqual({
        requests: { cpu: '333m', memory: '555Mi', 'ephemeral-storage': '1Gi' },
        limits: { cpu: '3', memory: '777Mi', 'ephemeral-storage': '2Gi' },
      });
    },
  );
});
