import { execFileSync } from 'node:child_process';
import { accessSync, constants, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { Engine } from '../../lib';

/** A folder of real server programs, and the `Engine` of the library for them. */
export interface InstalledEngine {
  /** As in `redis-8.0`. */
  readonly name: string;
  /** The folder of redis-server, redis-cli (valkey-server, valkey-cli). */
  readonly programs: string;
  readonly engine: Engine;
}

/**
 * The engine of that name: from `TEST_ENGINES="redis-7.0=/folder,valkey-8.1=/folder"`, or else the
 * server in PATH if it has that version. Undefined when the engine is not installed.
 */
export function installedEngine(name: string): InstalledEngine | undefined {
  const programs = namedFolders().get(name) ?? folderInPath(name);
  if (programs === undefined) return undefined;
  const [family, version] = split(name);
  return {
    name,
    programs,
    engine: family === 'valkey' ? Engine.valkey(version) : Engine.redis(version),
  };
}

/** @throws if the engine is not installed */
export function requireEngine(name: string): InstalledEngine {
  const engine = installedEngine(name);
  if (engine === undefined)
    throw new Error(`${name} is not here: TEST_ENGINES="${name}=/folder" names its programs`);
  return engine;
}

function split(name: string): [string, string] {
  const at = name.indexOf('-');
  return [name.slice(0, at), name.slice(at + 1)];
}

function namedFolders(): Map<string, string> {
  const entries = (process.env.TEST_ENGINES ?? '')
    .split(',')
    .filter((entry) => entry.trim() !== '');
  return new Map(
    entries.map((entry) => {
      const [name, folder] = entry.split('=').map((part) => part.trim());
      if (!/^(redis|valkey)-\d+\.\d+$/.test(name) || folder === undefined) {
        throw new Error(
          `TEST_ENGINES: '${entry}' is not of the form redis-8.0=/folder or valkey-8.1=/folder`,
        );
      }
      const program = join(folder, `${split(name)[0]}-server`);
      accessSync(program, constants.X_OK);
      return [name, folder];
    }),
  );
}

function folderInPath(name: string): string | undefined {
  const [family] = split(name);
  return nameInPath(family) === name ? programFolder(`${family}-server`) : undefined;
}

function nameInPath(family: string): string | undefined {
  const folder = programFolder(`${family}-server`);
  if (folder === undefined) return undefined;
  const text = execFileSync(join(folder, `${family}-server`), ['--version'], { encoding: 'utf8' });
  // Valkey packages may have the program under redis' name as well, so the version output counts.
  const version = new RegExp(`^${family}\\b.* v=(\\d+\\.\\d+)`, 'i').exec(text)?.[1];
  return version === undefined ? undefined : `${family}-${version}`;
}

/** The folder in PATH that holds a program. */
export function programFolder(program: string): string | undefined {
  return (process.env.PATH ?? '').split(delimiter).find((folder) => {
    try {
      accessSync(join(folder, program), constants.X_OK);
      return true;
    } catch {
      return false;
    }
  });
}

/** A folder with the programs of BusyBox, as the Alpine images have them. */
export function busybox(): string {
  const folder = mkdtempSync(join(tmpdir(), 'busybox-'));
  execFileSync('busybox', ['--install', '-s', folder]);
  return folder;
}
