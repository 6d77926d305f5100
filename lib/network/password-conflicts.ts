// Fails synth if a workload would send one release's password to another. A pod reads Secrets only
// in its own namespace, so two releases in different namespaces can't both use the same Secret key
// there, unless they have the same password.

import type { IConstruct } from 'constructs';
import { addAppCheck, type Refusal } from '../core';
import type { Release, SecretReference } from '../server';

/** A Secret key that must hold a password of a release. */
interface PasswordUse {
  readonly secret: SecretReference;
  /** Where the key is read. If that is not the release's namespace, the key is a copy. */
  readonly namespace: string | undefined;
  readonly release: Release;
}

interface RecordedUse extends PasswordUse {
  /** The release, or the workload that connects to it. */
  readonly reader: IConstruct;
}

const usesByReader = new WeakMap<IConstruct, RecordedUse[]>();

/**
 * Records that a release or a workload reads a password. The check waits for synth, because the app
 * may define the other release later.
 */
export function checkPasswordAtSynth(reader: IConstruct, use: PasswordUse): void {
  usesByReader.set(reader, [...(usesByReader.get(reader) ?? []), { ...use, reader }]);
  addAppCheck(reader, findConflicts);
}

/** Reports only the first conflict of each Secret key, because one rename fixes them all. */
function findConflicts(root: IConstruct): Refusal[] {
  const conflicts: Refusal[] = [];
  for (const uses of groupBySecretKey(root)) {
    const copy = uses.find(({ namespace, release }) => namespace !== release.namespace);
    if (copy === undefined) continue;
    // Releases in the same namespace read the same Secret, so they have the same password.
    const other = uses.find(({ release }) => release.namespace !== copy.release.namespace);
    if (other) conflicts.push(describeConflict(copy, other));
  }
  return conflicts;
}

function groupBySecretKey(root: IConstruct): RecordedUse[][] {
  const groups = new Map<string, RecordedUse[]>();
  for (const use of root.node.findAll().flatMap((reader) => usesByReader.get(reader) ?? [])) {
    const place = JSON.stringify([use.namespace, use.secret.name, use.secret.key]);
    groups.set(place, [...(groups.get(place) ?? []), use]);
  }
  return [...groups.values()];
}

function describeConflict(copy: RecordedUse, other: RecordedUse): Refusal {
  const { secret, release, reader } = copy;
  return {
    prop: 'connect',
    reason:
      `in the workload's namespace, the key ${secret.key} of the Secret ${secret.name} would be ` +
      `the password of both ${titleOf(release)} and ${titleOf(other.release)}, so one of them ` +
      "would be sent the other's password",
    got: reader.node.path,
    allowed: 'a different Secret name or key for each release, or sharedPassword: true',
    fix:
      `give ${titleOf(release)} a Secret with another name in auth, and copy that to the ` +
      "workload's namespace; if both have the same password, pass { sharedPassword: true } when " +
      `you connect to ${titleOf(release)}`,
  };
}

/** `billing/redis` */
function titleOf({ name, namespace }: Release): string {
  return namespace === undefined ? name : `${namespace}/${name}`;
}
