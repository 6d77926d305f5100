// Values of directives that the server accepts, but that are dangerous in a release.

import { refuse } from '../../core';
import type { UserDirective } from './directives';

/** Refuses the values of one directive that would break the release or undo a protection. */
interface SafetyRule {
  readonly isUnsafe: (value: string) => boolean;
  readonly reason: string;
  readonly allowed: string;
  readonly fix?: string;
}

const SAFETY_RULES = new Map<string, SafetyRule>(
  Object.entries<SafetyRule>({
    'acl-pubsub-default': {
      isUnsafe: (value) => value === 'allchannels',
      reason: 'every user could publish on every channel, including those of the release itself',
      allowed: 'resetchannels',
      fix: "leave it out, and set channels: ['*'] on the users that need it",
    },
    'aof-disable-auto-gc': {
      isUnsafe: (value) => value === 'yes',
      reason: 'old append-only files would never be deleted, and would fill the volume',
      allowed: 'no',
    },
    'aof-load-corrupt-tail-max-size': {
      isUnsafe: (value) => !isZero(value),
      reason:
        'a master with a corrupted file would discard its last writes without keeping a copy, ' +
        'and overwrite any intact replicas',
      allowed: '0',
      fix: 'leave it out, and see "Repair a corrupted file" in the runbooks',
    },
    'replica-ignore-maxmemory': {
      isUnsafe: (value) => value === 'no',
      reason:
        'a full replica would drop writes and still count as in sync, so a failover would lose ' +
        'them',
      allowed: 'yes',
    },
    'import-mode': {
      isUnsafe: (value) => value === 'yes',
      reason: 'a server in import mode cannot become a replica, so a failover would not finish',
      allowed: 'no',
    },
    maxclients: {
      isUnsafe: (value) => Number(value) < 32,
      reason: 'the members and the probes need connections too',
      allowed: 'at least 32',
    },
  }),
);

/** Risky features that are disabled by default. Each text completes the sentence "this lets". */
const RISKY_FEATURES = new Map([
  ['enable-debug-command', 'a client with admin rights crash the server and read its memory'],
  ['enable-module-command', 'a client with admin rights run code in the pod'],
  ['enable-protected-configs', 'a client with admin rights overwrite any file on the volume'],
  ['lua-enable-deprecated-api', "a script tamper with other users' scripts"],
  ['lua-enable-insecure-api', "a script tamper with other users' scripts"],
]);

/**
 * Checks that a directive's value is safe. The value must already be known to have the right type.
 *
 * @returns a warning if it disables a safeguard
 * @throws if the value would break the release or widen the rights of its users
 */
export function validateSafety({ prop, name, args }: UserDirective): string[] {
  const value = args[0].toLowerCase();
  const risk = RISKY_FEATURES.get(name);
  if (risk !== undefined && value !== 'no') return [`${prop}: this lets ${risk}`];
  if (name === 'maxmemory-clients' && isZero(value)) {
    return [`${prop}: without this limit, clients can get the container OOM-killed`];
  }
  const rule = SAFETY_RULES.get(name);
  if (rule === undefined || !rule.isUnsafe(value)) return [];
  const { reason, allowed, fix = 'leave it out' } = rule;
  return refuse({ prop, reason, got: args[0], allowed, fix });
}

/** Whether a value is zero in any unit: `0`, `0mb` or `0%`. */
function isZero(value: string): boolean {
  return /^0+\D*$/.test(value);
}
