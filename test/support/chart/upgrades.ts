// Runs the chart's check of an upgrade, and compares it with the table of changes. The installed
// objects come from values here; integration/chart/lookup.test.ts has the real `lookup`.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { compare } from '../../../cli/changes';
import { find, type Values } from '../manifests';
import { CHART, type Outcome, synth, template, withChart } from './helm';

const chart = withChart('.', {
  // These values are valid, and Helm is slow to compile the schema.
  'values.schema.json': '{}',
  'templates/probe.yaml': `{{- include "redisha.resolve" . }}
{{- include "redisha.checkUpgrade" (dict "root" . "installed" .Values.global.installed "service" .Values.global.service) }}`,
});

/** The IDs of the rows that the chart looks for. */
export const CHART_ROWS = Object.keys(
  JSON.parse(readFileSync(join(CHART, 'files/changes.json'), 'utf8')).rows,
);

/** Many upgrades start from the same values. */
const installs = new Map<string, Promise<Outcome>>();

function install(values: Values): Promise<Outcome> {
  const key = JSON.stringify(values);
  const outcome = installs.get(key) ?? template(values);
  installs.set(key, outcome);
  return outcome;
}

/**
 * Returns the chart's refusal, which is empty if the upgrade passes.
 *
 * @param status that of the installed StatefulSet
 */
export async function upgrade(before: Values, after: Values, status?: object): Promise<string> {
  const { objects = [] } = await install(before);
  const installed = { ...find(objects, 'StatefulSet'), status };
  const service = find(objects, 'Service', installed.metadata.name);
  return (await template({ ...after, global: { installed, service } }, { chart })).refusal ?? '';
}

/** The IDs of the reasons in a refusal. */
export function listReasons(refusal: string): string[] {
  return [...refusal.matchAll(/^\* .* \[([\w-]+)\]\.$/gm)].map(([, id]) => id);
}

/** The rows that `diff` finds, among those that the chart looks for. */
export function findRows(before: Values, after: Values): string[] {
  const [old, next] = [before, after].map((values) => synth(values).objects ?? []);
  const found = compare(old, next).plans.flatMap((plan) => plan.rows);
  return found.map(({ id }) => id).filter((id) => CHART_ROWS.includes(id));
}

/** Fails unless `helm upgrade` and `diff` find the same rows. */
export async function expectSameRows(before: Values, after: Values): Promise<void> {
  const ids = listReasons(await upgrade(before, after));
  const expected = findRows(before, after);
  // The chart does not tell whether a change of the network widens access, so it refuses more.
  const stricter = ids.includes('exposure') ? ['exposure'] : [];
  // `diff` says more about a renamed release, which is refused anyway.
  if (expected.includes('name')) expect(ids).toContain('name');
  else expect(new Set(ids)).toEqual(new Set([...expected, ...stricter]));
}
