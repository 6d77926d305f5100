import { expectSame } from '../../support/chart/helm';

// Synth and the chart read one table of directives, each with its own code.

test.concurrent.each([
  ['latency-tracking-info-percentiles', '50 99 100.0', 'equal'],
  ['latency-tracking-info-percentiles', '50 100.1', 'refused'],
  ['save', '1000000000 1', 'equal'],
  ['save', '"900 1"', 'equal'],
  ['save', '900 1 300', 'refused'],
  ['proc-title-template', '" "', 'refused'],
  ['client-output-buffer-limit', '"pubsub 64mb 16mb 60"', 'refused'],
  ['locale-collate', 'c', 'refused'],
  ['maxclients', '32', 'equal'],
  ['maxclients', '31', 'refused'],
])('%s %s is %s', async (name, value, verdict) => {
  expect(await expectSame({ redisConfig: { [name]: value } })).toBe(verdict);
});
