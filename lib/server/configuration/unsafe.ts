// Values of directives that the server accepts, but that are dangerous in a release. The chart
// reads the same rules, from files/directives.json.

import { refuse } from '../../core';
import type { UserDirective } from './directives';
import { type Condition, matches } from './syntax';

/** The dangerous values of a directive: those that meet a condition, or all that do not. */
type Danger = { readonly when: Condition } | { readonly unless: Condition };

/** Refuses values that would break the release, or warns of those that disable a safeguard. */
type SafetyRule = Danger &
  (
    | { readonly reason: string; readonly allowed: string; readonly fix: string }
    | { readonly warning: string }
  );

/** Zero in any unit: `0`, `0mb` or `0%`. */
const ZERO: Condition = { pattern: '0+\\D*' };

/** A feature that is disabled by default. `risk` completes the sentence "this lets". */
function riskyFeature(risk: string): SafetyRule {
  return { unless: { pattern: 'no' }, warning: `this lets ${risk}` };
}

export const SAFETY_RULES = new Map(
  Object.entries<SafetyRule>({
    'acl-pubsub-default': {
      when: { pattern: 'allchannels' },
      reason: 'every user could publish on every channel, including those of the release itself',
      allowed: 'resetchannels',
      fix: "leave it out, and set channels: ['*'] on the users that need it",
    },
    'aof-disable-auto-gc': {
      when: { pattern: 'yes' },
      reason: 'old append-only files would never be deleted, and would fill the volume',
      allowed: 'no',
      fix: 'leave it out',
    },
    'aof-load-corrupt-tail-max-size': {
      unless: ZERO,
      reason:
        'a master with a corrupted file would discard its last writes without keeping a copy, ' +
        'and overwrite any intact replicas',
      allowed: '0',
      fix: 'leave it out, and see "Repair a corrupted file" in the runbooks',
    },
    'replica-ignore-maxmemory': {
      when: { pattern: 'no' },
      reason:
        'a full replica would drop writes and still count as in sync, so a failover would lose ' +
        'them',
      allowed: 'yes',
      fix: 'leave it out',
    },
    'import-mode': {
      when: { pattern: 'yes' },
      reason: 'a server in import mode cannot become a replica, so a failover would not finish',
      allowed: 'no',
      fix: 'leave it out',
    },
    maxclients: {
      unless: { minimum: '32' },
      reason: 'the members and the probes need connections too',
      allowed: 'at least 32',
      fix: 'leave it out',
    },
    'maxmemory-clients': {
      when: ZERO,
      warning: 'without this limit, clients can get the container OOM-killed',
    },
    'enable-debug-command': riskyFeature(
      'a client with admin rights crash the server and read its memory',
    ),
    'enable-module-command': riskyFeature('a client with admin rights run code in the pod'),
    'enable-protected-configs': riskyFeature(
      'a client with admin rights overwrite any file on the volume',
    ),
    'lua-enable-deprecated-api': riskyFeature("a script tamper with other users' scripts"),
    'lua-enable-insecure-api': riskyFeature("a script tamper with other users' scripts"),
  }),
);

/**
 * Checks that a directive's value is safe. The value must already be known to have the right type.
 *
 * @returns a warning if it disables a safeguard
 * @throws if the value would break the release or widen the rights of its users
 */
export function validateSafety({ prop, name, args }: UserDirective): string[] {
  const rule = SAFETY_RULES.get(name);
  if (rule === undefined || !isDangerous(rule, args[0])) return [];
  if ('warning' in rule) return [`${prop}: ${rule.warning}`];
  const { reason, allowed, fix } = rule;
  return refuse({ prop, reason, got: args[0], allowed, fix });
}

function isDangerous(danger: Danger, value: string): boolean {
  return 'when' in danger ? matches(danger.when, value) : !matches(danger.unless, value);
}
