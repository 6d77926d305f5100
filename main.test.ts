import { App } from 'cdk8s';
import { Review } from './lib';
import { MyChart } from './main';

// `npx jest main.test.ts` shows what a change does to the manifests, and `npx jest main.test.ts -u` accepts it.
test('the manifests', () => {
  const chart = new MyChart(new App(), 'redis');
  expect(Review.yaml(chart)).toMatchSnapshot();
});
