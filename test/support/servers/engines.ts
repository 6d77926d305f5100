import { execFileSync, spawnSync } from 'node:child_process';
import { accessSync, constants, existsSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join, resolve } from 'node:path';
import { Engine } from '../../../lib';
import { IMAGES } from '../../../lib/core';
import {
  compareLines,
  findLine,
  formatLine,
  parseVersion,
  securePatchLevel,
} from '../../../lib/server/engine/versions';

/** The engine of the tests that need TLS, which not every build has. */
export const TLS_ENGINE = process.env.TEST_TLS_ENGINE || 'valkey-9.1';

/** A folder of real server programs, and the `Engine` of the library for them. */
export interface InstalledEngine {
  /** As in `redis-8.0`. */
  readonly name: string;
  /** The folder of redis-server, redis-cli (valkey-server, valkey-cli). */
  readonly programs: string;
  readonly engine: Engine;
}

/** The engine of that name in `TEST_ENGINES="redis-7.0=/folder,valkey-8.1=/folder"`. */
export function installedEngine(name: string): InstalledEngine | undefined {
  const programs = namedFolders().get(name);
  return programs === undefined ? undefined : describeEngine(name, programs);
}

/** @throws if the library does not support that version */
function describeEngine(name: string, programs: string): InstalledEngine {
  const [family] = split(name);
  const version = chooseVersion(name, programs);
  const engine = family === 'valkey' ? Engine.valkey(version) : Engine.redis(version);
  return { name, programs, engine };
}

/**
 * A build with all security patches gets its full version, and so no workaround that it does not
 * need. An older one stands in for its line's tag: synth would warn of it, or refuse TLS.
 */
function chooseVersion(name: string, programs: string): string {
  const [family, lineName] = split(name);
  const printed = execFileSync(resolve(programs, `${family}-server`), ['--version']);
  const version = / v=(\S+)/.exec(String(printed))?.[1] ?? lineName;
  const line = findLine(family, parseVersion(lineName));
  const securePatch = (line && securePatchLevel(line)) ?? Number.POSITIVE_INFINITY;
  return (parseVersion(version).patch ?? 0) >= securePatch ? version : lineName;
}

/** The name of a family's newest engine in `TEST_ENGINES`, or else of its default. */
export function newestEngine(family: 'redis' | 'valkey'): string {
  const versionOf = (name: string) => parseVersion(split(name)[1]);
  const names = [...namedFolders().keys()].filter((name) => name.startsWith(family));
  names.sort((a, b) => compareLines(versionOf(a), versionOf(b)));
  return names.at(-1) ?? defaultEngine(family);
}

/** The name of the line of a family's default version. */
export function defaultEngine(family: 'redis' | 'valkey'): string {
  return `${family}-${formatLine(parseVersion(IMAGES[family].tag))}`;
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

/** The folders of `TEST_ENGINES`, by the names of their engines. */
export function namedFolders(): Map<string, string> {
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

/** A server in this folder that runs, has its client beside it, and is a supported version. */
export function engineIn(folder: string): InstalledEngine | undefined {
  const printVersion = (program: string) =>
    execFileSync(resolve(folder, program), ['--version'], { encoding: 'utf8', stdio: 'pipe' });
  // Valkey first, because its packages may have the programs under the names of Redis as well.
  for (const family of ['valkey', 'redis']) {
    try {
      printVersion(`${family}-cli`);
      const version = / v=(\d+\.\d+)/.exec(printVersion(`${family}-server`))?.[1];
      return describeEngine(`${family}-${version}`, resolve(folder));
    } catch {} // missing, or not supported
  }
  return undefined;
}

/** Whether the engine was built with TLS. */
export function hasTls({ programs: folder, engine }: InstalledEngine): boolean {
  const { stdout, stderr } = spawnSync(join(folder, engine.cli), ['--help'], { encoding: 'utf8' });
  return `${stdout}${stderr}`.includes('--tls');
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
  // Otherwise the scripts would find that of util-linux, which hides the differences.
  if (!existsSync(join(folder, 'flock')))
    throw new Error('the BusyBox in PATH has no flock: use tools/testing/build-busybox.sh');
  return folder;
}
