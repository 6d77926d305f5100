import type { SentinelResourcesProps } from '../../../../../lib';
import { render } from '../../../../support';

const rendered = (resources: SentinelResourcesProps, container: string) =>
  render({ resources }).container(container).resources;

describe('defaults', () => {
  it('follow limits that are lower', () => {
    expect(rendered({ sentinel: { memoryLimit: '24Mi', cpuLimit: '50m' } }, 'sentinel')).toEqual({
      requests: { cpu: '50m', memory: '24Mi' },
      limits: { cpu: '50m', memory: '24Mi' },
    });
  });
});
