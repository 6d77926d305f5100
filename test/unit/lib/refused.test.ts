import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { App, Chart } from 'cdk8s';
import { readReleases } from '../../../cli/release-file';
import * as library from '../../../lib';
import { refusal } from '../../support';
import { importFiles } from '../../support/import';

const inputs = readFileSync(join(__dirname, 'refused.txt'), 'utf8')
  .split('\n')
  .filter((line) => line !== '' && !line.startsWith('#'));

function synthesize(input: string, chart: Chart): void {
  const names = { App, Chart, importFiles, ...library, chart };
  const code = input.startsWith('{') ? `new Redis(chart, 'redis', ${input})` : input;
  if (/^\w+: /.test(input))
    readReleases(input.replaceAll('\\n', '\n'), 'release.yaml', App.of(chart));
  else new Function(...Object.keys(names), code)(...Object.values(names));
  const [message] = chart.node.root.node.findAll().flatMap(({ node }) => node.validate());
  if (message !== undefined) throw new Error(message);
}

test.each(inputs)(
  'refuses %s with the reason, the value, the allowed values and a fix',
  (input) => {
    const chart = new Chart(new App(), 'chart');
    const message = refusal(() => synthesize(input, chart));
    expect(message).toMatch(
      /^(--)?[a-zA-Z].*?: .+ \(got .+(, allowed: .+\); .+[^.]|\); .+[^.] \(allowed: .+\))$/s,
    );
    // A line about a prop that is gone would prove nothing.
    expect(message).not.toMatch(/unknown field .*leave the field out/s);
    // Other lines make a valid release before the call that is refused.
    if (/^\{|^\w+: /.test(input) && !input.includes('---'))
      expect(chart.node.root.node.findAll().filter((each) => !Chart.isChart(each))).toHaveLength(1);
  },
);

test.each([library.Redis, library.RedisCluster])('a refusal names its release', (Release) => {
  const chart = new Chart(new App(), 'staging');
  expect(() => new Release(chart, 'queue', { maxmemory: '1' })).toThrow(/^staging\/queue: maxm/);
  const release = new Release(chart, 'cache');
  expect(() => release.connect(chart)).toThrow(/^staging\/cache: connect/);
});
