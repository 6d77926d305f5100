import { refuse } from '../../core';
import type { UserDirective } from './directives';

/** A value that the server accepts, and that would break the release or undo a protection. */
interface Unsafe {
  readonly is: (value: string) => boolean;
  readonly reason: string;
  readonly allowed: string;
  readonly fix?: string;
}

const UNSAFE = new Map<string, Unsafe>(
  Object.entries<Unsafe>({
    'acl-pubsub-default': {
      is: (value) => value === 'allchannels',
      reason: 'every user could publish on every channel, including those of the release itself',
      allowed: 'resetchannels',
      fix: "leave it out, and set channels: ['*'] on the users that need it",
    },
    'aof-disable-auto-gc': {
      is: (value) => value === 'yes',
      reason: 'old append-only files would never be deleted, and would fill the volume',
      allowed: 'no',
    },
    'aof-load-corrupt-tail-max-size': {
      is: (value) => !/^0+\D*$/.test(value),
      reason:
        'a master with a corrupted file would start without its last writes, and overwrite the ' +
        'intact copies on its replicas',
      allowed: '0',
    },
    'replica-ignore-maxmemory': {
      is: (value) => value === 'no',
      reason:
        'a full replica would drop writes and still count as in sync, so a failover would lose ' +
        'them',
      allowed: 'yes',
    },
    'import-mode': {
      is: (value) => value === 'yes',
      reason: 'a server in import mode cannot become a replica, so a failover would not finish',
      allowed: 'no',
    },
    maxclients: {
      is: (value) => Number(value) < 32,
      reason: 'the members and the probes need connections too',
      allowed: 'at least 32',
    },
  }),
);

/** Risky features that are disabled by default, and what each one allows. */
const GUARDS = new Map([
  ['enable-debug-command', 'a client with admin rights crash the server and read its memory'],
  ['enable-module-command', 'a client with admin rights run code in the pod'],
  ['enable-protected-configs', 'a client with admin rights overwrite any file on the volume'],
  ['lua-enable-deprecated-api', "a script tamper with other users' scripts"],
  ['lua-enable-insecure-api', "a script tamper with other users' scripts"],
]);

/**
 * Checks a well-typed directive for unsafe values.
 *
 * @returns a warning if it disables a safeguard
 * @throws if the value would break the release or widen the rights of its users
 */
export function checkSafe({ prop, name, args }: UserDirective): string[] {
  const value = args[0].toLowerCase();
  if (GUARDS.has(name) && value !== 'no') return [`${prop}: this lets ${GUARDS.get(name)}`];
  if (name === 'maxmemory-clients' && /^0+\D*$/.test(value))
    return [`${prop}: without this limit, clients can get the container OOM-killed`];
  const unsafe = UNSAFE.get(name);
  if (!unsafe?.is(value)) return [];
  const { reason, allowed, fix = 'leave it out' } = unsafe;
  return refuse({ prop, reason, got: args[0], allowed, fix });
}
