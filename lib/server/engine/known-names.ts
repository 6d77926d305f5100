import { closestMatch, refuse } from '../../core';
import { type Capabilities, closestLines } from './capabilities';
import type { Engine } from './engine';
import { mayDefine } from './modules';

/** The server that reads a config file. */
export interface Server {
  readonly engine: Engine;
  /** The module files that it loads. */
  readonly modules: readonly string[];
}

/** A name that the server must know in order to start. */
export interface Named {
  readonly prop: string;
  readonly kind: 'directive' | 'command' | 'ACL category';
  readonly name: string;
  /** The names of this kind that a line knows. */
  readonly among: (line: Capabilities) => Iterable<string>;
}

/**
 * Checks that a server knows a name.
 *
 * @returns a warning if that is uncertain because its line was not probed
 * @throws if the name is misspelled, or neither the engine nor a loaded module defines it
 */
export function checkKnown(server: Server, { prop, kind, name, among }: Named): string[] {
  const { engine, modules } = server;
  const { lines, newer } = closestLines(engine);
  const known = lines.map((line) => [...among(line)]);
  if (known.every((names) => names.includes(name))) return [];
  const inSome = known.some((names) => names.includes(name));
  // Module names contain a dot and can resemble built-in ones: `ft.info`.
  const near = inSome || name.includes('.') ? undefined : closestMatch(name, known.flat());
  if (near === undefined && mayDefine(modules, name)) return [];
  if (inSome || (newer && near === undefined && !name.includes('.')))
    return warnUnverified(server, prop, `the ${kind} ${name}`);
  return refuse({
    prop,
    reason: `${engine.family} ${engine.version} has no such ${kind} and would not start`,
    got: name,
    allowed: 'the names that this version and its loaded modules define',
    fix: near ? `write ${near}` : 'leave it out, or use an engine or a module that has it',
  });
}

/** Warns of something that only some of the closest probed lines accept. */
export function warnUnverified({ engine }: Server, prop: string, what: string): string[] {
  return [
    `${prop}: cannot verify that ${engine.family} ${engine.version} supports ${what}; if it ` +
      'does not, the pods will not start',
  ];
}
