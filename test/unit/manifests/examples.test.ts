// The YAML of each example, to review what a change does to it. `npm test -- examples -u` accepts
// the change. The hashes are masked, because the snapshot of main.test.ts shows a changed script.

import { ApiObject } from 'cdk8s';
import { Review } from '../../../lib';
import { createChart } from '../../support';
import { all, examples } from '../../support/releases';

const HASH = /(?<=-config-|-proxy-|hash )[0-9a-f]{8}\b/g;

test.each(all().filter(({ name }) => examples.includes(name)))('$name', ({ objects }) => {
  const chart = createChart();
  for (const [index, object] of objects.entries()) new ApiObject(chart, String(index), object);
  expect(Review.yaml(chart).replaceAll(HASH, '<hash>')).toMatchSnapshot();
});
