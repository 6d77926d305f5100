// The descriptor is an annotation on the members' pod template. In it, the library tells the
// command line what a release is: its topology, its engine and its number of members.

import { DESCRIPTOR_ANNOTATION, DESCRIPTOR_VERSION, type Descriptor } from '../../lib/internal';
import { PROGRAM } from '../command-lines';
import { CommandError } from '../errors';
import type { StatefulSet } from '../kube';

export type { Descriptor };

/** The error for a release that a later version of the library has rendered. */
export const tooNewError = (unknownFact: string) =>
  new CommandError(`${unknownFact}, which this command line does not know; upgrade ${PROGRAM}`);

/**
 * Reads the descriptor from a StatefulSet's pod template.
 *
 * @throws CommandError if it has none, or one in a newer format
 */
export function readDescriptor({ metadata, spec }: StatefulSet): Descriptor {
  let descriptor: Descriptor;
  try {
    descriptor = JSON.parse(spec.template.metadata.annotations?.[DESCRIPTOR_ANNOTATION] ?? '');
  } catch {
    throw new CommandError(
      `the pod template of ${metadata.name} has no valid annotation ${DESCRIPTOR_ANNOTATION}; ` +
        'render the release again, and apply it with kubectl',
    );
  }
  if (descriptor.version > DESCRIPTOR_VERSION)
    throw tooNewError(`${metadata.name} has a descriptor of version ${descriptor.version}`);
  return descriptor;
}
