import { HELMS, template, withChart } from '../../support/chart/helm';
import { FILLED, MISTAKES, VALUES } from '../../support/templates';

// The chart fills a template as the library does.

const chart = withChart('charts/cdk8s-redis-ha', {
  'Chart.yaml': '{ apiVersion: v2, name: texts, version: 1.0.0 }',
  // Helm is slow to compile the schema, which has nothing to check here.
  'charts/cdk8s-redis-ha/values.schema.json': '{}',
  'values.yaml': 'cdk8s-redis-ha: { enabled: false }',
  'templates/text.yaml': 'text: {{ include "redisha.fill" .Values | toJson }}',
});

describe.each(HELMS)('%s', (program) => {
  const fill = (text: string) => template({ template: text, values: VALUES }, { chart, program });

  test.each(FILLED)('%s', async (_, text, result) => {
    expect(await fill(text)).toEqual({ objects: [{ text: result }] });
  });

  test.each(MISTAKES)('%s is an error', async (text) => {
    expect((await fill(text)).refusal).toContain('a template');
  });
});
