// A server does not start if its config file names a directive, a command or an ACL category that
// it does not know. This file catches such names at synth, by comparing them with the names
// that were recorded from real servers of some release lines, such as Redis 8.2.

import { closestMatch, refuse } from '../../core';
import { type Capabilities, closestLines } from './capabilities';
import type { Engine } from './engine';
import { modulesMayDefine } from './modules';

/** The server that reads a config file. */
export interface Server {
  readonly engine: Engine;
  /** The module files that it loads. */
  readonly modules: readonly string[];
}

/** A name that the server must know in order to start. */
export interface RequiredName {
  /** The prop in which the user wrote the name. */
  readonly prop: string;
  readonly kind: 'directive' | 'command' | 'ACL category';
  readonly name: string;
  /** Lists the names of this kind that a release line knows. */
  readonly listKnown: (line: Capabilities) => Iterable<string>;
}

/**
 * Checks that a server knows a name.
 *
 * @returns a warning if that is uncertain, because the names of its release line were not recorded
 * @throws if the name is misspelled, or neither the engine nor a loaded module defines it
 */
export function validateName(server: Server, required: RequiredName): string[] {
  const { prop, kind, name, listKnown } = required;
  const { lines, isNewerThanRecorded } = closestLines(server.engine);
  const namesByLine = lines.map((line) => [...listKnown(line)]);
  const isKnownToAllLines = namesByLine.every((names) => names.includes(name));
  if (isKnownToAllLines) return [];

  const knownNames = namesByLine.flat();
  const isKnownToSomeLine = knownNames.includes(name);
  // A name from a module contains a dot. Don't take `ft.info` for a misspelling of `info`.
  const isModuleName = name.includes('.');
  if (!isKnownToSomeLine && !isModuleName) {
    const intended = closestMatch(name, knownNames);
    if (intended !== undefined) refuseUnknown(server, required, `write ${intended}`);
  }

  if (modulesMayDefine(server.modules, name)) return [];
  // The engine may have the name if one of the two recorded lines around it does, or if the engine
  // is newer than all recorded lines. Neither is certain, so this is only a warning.
  const mayBeNewBuiltIn = isNewerThanRecorded && !isModuleName;
  if (isKnownToSomeLine || mayBeNewBuiltIn) {
    return [unverifiedWarning(server, prop, `the ${kind} ${name}`)];
  }
  return refuseUnknown(server, required, 'leave it out, or use an engine or a module that has it');
}

function refuseUnknown({ engine }: Server, { prop, kind, name }: RequiredName, fix: string): never {
  return refuse({
    prop,
    reason: `${engine.family} ${engine.version} has no such ${kind} and would not start`,
    got: name,
    allowed: 'the names that this version and its loaded modules define',
    fix,
  });
}

/** The warning about a name or a value that the engine may or may not accept. */
export function unverifiedWarning({ engine }: Server, prop: string, subject: string): string {
  return (
    `${prop}: cannot verify that ${engine.family} ${engine.version} supports ${subject}; if it ` +
    'does not, the pods will not start'
  );
}
