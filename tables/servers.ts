// What the real servers accept, as tools/engines/record.ts has recorded it.

import servers from './generated/servers.json';

/** What some engine lines have in common. Lists are separated by spaces. */
export interface ServerCapabilities {
  readonly lines: string;
  /** The type of each directive, followed by its range or its values. */
  readonly directives?: { readonly [name: string]: string };
  readonly commands?: string;
  /** The commands of built-in modules, which do not exist yet while the config file is read. */
  readonly moduleCommands?: string;
  readonly categories?: string;
  /** The ACL categories of each command in `@dangerous`. */
  readonly dangerous?: { readonly [command: string]: string };
}

export const SERVERS = servers as readonly ServerCapabilities[];
