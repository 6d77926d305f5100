import type { DashboardProps } from '../../../../lib';
import { render } from '../../../support';

const rendered = (dashboard: DashboardProps = {}, namespace?: string, id = 'redis') =>
  render({ metrics: { dashboard } }, id, namespace);

it('begins with the release, and has an id of its own for each', () => {
  const [one, other] = ['redis', 'cache'].map((name) => {
    const { data } = rendered({}, 'shop', name).object('ConfigMap', `${name}-dashboard`);
    return JSON.parse(data[`shop-${name}.json`]);
  });
  const current = Object.fromEntries(
    one.templating.list.map(({ name, current }: { name: string; current?: object }) => [
      name,
      current,
    ]),
  );
  expect(current).toMatchObject({ namespace: { value: 'shop' }, release: { value: 'redis' } });
  expect(one.title).toBe('Redis shop/redis');
  expect(one.uid).toMatch(/^[0-9a-f]{32}$/);
  expect(one.uid).not.toBe(other.uid);
});

it('has the label that the sidecar of Grafana looks for', () => {
  expect(rendered().object('ConfigMap', 'redis-dashboard').metadata.labels).toMatchObject({
    grafana_dashboard: '1',
  });
});
