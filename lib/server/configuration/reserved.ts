import { refuse } from '../../core';
import type { UserDirective } from './directives';

/** Directives that a release sets itself, and that users therefore cannot set. */
export interface Reservation {
  /** The directives. A name that ends with `*` is a prefix. */
  readonly names: readonly string[];
  /** Completes the sentence "the release sets this directive, because". */
  readonly reason: string;
  /** @default 'leave it out' */
  readonly fix?: string;
}

/** The directives that are reserved in every topology. Each topology reserves some more. */
export const RESERVED_DIRECTIVES: readonly Reservation[] = [
  { names: ['port'], reason: 'Services and probes use the default port' },
  { names: ['bind', 'bind-source-addr'], reason: 'a member uses every address of its pod' },
  { names: ['protected-mode'], reason: 'members must reach each other' },
  {
    names: ['unixsocket*', 'rdma-*'],
    reason: 'members listen only on their TCP ports, which TLS and the NetworkPolicy protect',
  },
  {
    names: ['tls-*'],
    reason: 'every script and client needs the certificates too',
    fix: 'use the tls setting',
  },
  { names: ['dir'], reason: 'the data must be on the volume', fix: 'use the storage setting' },
  {
    names: ['dbfilename', 'appendfilename', 'appenddirname'],
    reason: 'with another name for a data file, an existing release would start empty',
  },
  {
    names: ['replica-read-only'],
    reason: 'a write to a replica is lost at its next synchronization',
    fix: 'write to the master',
  },
  {
    names: ['replica-announce-ip', 'replica-announce-port'],
    reason: "each member announces its own Service's address, which it looks up at startup",
  },
  {
    names: ['masterauth', 'masteruser', 'requirepass', 'user', 'aclfile'],
    reason: 'passwords come from a Secret and are never written to a ConfigMap',
    fix: 'use the auth setting',
  },
  {
    names: ['include'],
    reason: 'changing the included file would not restart the pods',
    fix: 'put the directives in redisConfig',
  },
  {
    names: ['daemonize', 'supervised', 'pidfile', 'logfile'],
    reason: "the process runs in the container's foreground and logs to standard output",
  },
  {
    names: ['maxmemory'],
    reason: 'it depends on the memory limit and the volume size',
    fix: 'use the maxmemory setting',
  },
  {
    names: ['maxmemory-policy'],
    reason: 'it has its own setting',
    fix: 'use the maxmemoryPolicy setting',
  },
  {
    names: ['shutdown-timeout', 'shutdown-on-sigterm', 'shutdown-on-sigint'],
    reason: 'the grace period depends on it, and a stopping server must wait for its replicas',
  },
  {
    names: ['repl-diskless-load'],
    reason:
      'a replica keeps its data until the new copy is complete, and swapdb would need memory ' +
      'for both',
  },
];

/**
 * Checks that the user may set a directive.
 *
 * @throws with the reason and the prop to use instead
 */
export function checkNotReserved(
  { prop, name, value }: UserDirective,
  reservations: readonly Reservation[],
): void {
  const reservation = reservations.find(({ names }) =>
    names.some((pattern) => matchesName(pattern, name)),
  );
  if (reservation === undefined) return;
  refuse({
    prop,
    reason: `the release sets this directive, because ${reservation.reason}`,
    got: value,
    allowed: 'directives that the release does not set',
    fix: reservation.fix ?? 'leave it out',
    reserved: true,
  });
}

function matchesName(pattern: string, name: string): boolean {
  if (pattern.endsWith('*')) return name.startsWith(pattern.slice(0, -1));
  return name === pattern;
}
