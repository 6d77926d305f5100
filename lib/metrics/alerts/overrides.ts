// Checks `metrics.alerts.overrides`.

import { closestMatch, refuse, selectEntries } from '../../core';
import type { Alert, AlertRules } from './alert';
import type { AlertsProps } from './alerts-props';

/** @throws if an override is for an unknown alert, or changes one that the release does not have */
export function checkOverrides({ overrides = {} }: AlertsProps, rules: AlertRules): void {
  const alerts = rules.groups.flatMap((group) => group.alerts);
  const knownNames = alerts.map(({ name }) => name);
  const ownAlerts = selectEntries(alerts, rules.values);
  const ownNames = ownAlerts.map(({ name }) => name);
  for (const alert of ownAlerts) checkThreshold(alert, overrides[alert.name]?.threshold, ownAlerts);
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

function checkThreshold(alert: Alert, given: number | undefined, ownAlerts: Alert[]): void {
  if (given === undefined) return;
  const prop = `metrics.alerts.overrides['${alert.name}'].threshold`;
  if (alert.threshold === undefined) {
    const names = ownAlerts.filter(({ threshold }) => threshold).map(({ name }) => name);
    refuse({
      prop,
      reason: 'this alert has no threshold',
      got: given,
      allowed: `a threshold for ${names.join(', ')}`,
      fix: 'leave it out',
    });
  }
  if (alert.threshold.isPercentage && given >= 100)
    refuse({
      prop,
      reason: 'the threshold of this alert is a percentage',
      got: given,
      allowed: '1 to 99',
      fix: `write it like ${alert.threshold.value}`,
    });
}

function suggestName(name: string, knownNames: string[]): string {
  const containsName = (known: string) => known.toLowerCase().includes(name.toLowerCase());
  const suggestion = closestMatch(name, knownNames) ?? knownNames.find(containsName);
  return suggestion === undefined ? 'use one of the allowed names' : `write ${suggestion}`;
}
