// Checks the names in `metrics.alerts.overrides`.

import { closestMatch, refuse, selectEntries } from '../../core';
import type { AlertRules } from './alert';
import type { AlertsProps } from './alerts-props';

/** @throws if an override is for an unknown alert, or changes one that the release does not have */
export function checkOverrides({ overrides = {} }: AlertsProps, rules: AlertRules): void {
  const alerts = rules.groups.flatMap((group) => group.alerts);
  const knownNames = alerts.map(({ name }) => name);
  const ownNames = selectEntries(alerts, rules.values).map(({ name }) => name);
  for (const [name, { enabled }] of Object.entries(overrides)) {
    if (ownNames.includes(name)) continue;
    const isKnown = knownNames.includes(name);
    // Several environments can then share the list of alerts that are off.
    if (isKnown && enabled === false) continue;
    refuse({
      prop: `metrics.alerts.overrides['${name}']`,
      reason: isKnown ? 'with its other settings, the release lacks this alert' : 'unknown alert',
      got: name,
      allowed: [...new Set(ownNames)].join(', '),
      fix: isKnown ? 'leave it out' : suggestName(name, knownNames),
    });
  }
}

function suggestName(name: string, knownNames: string[]): string {
  const containsName = (known: string) => known.toLowerCase().includes(name.toLowerCase());
  const suggestion = closestMatch(name, knownNames) ?? knownNames.find(containsName);
  return suggestion === undefined ? 'use one of the allowed names' : `write ${suggestion}`;
}
