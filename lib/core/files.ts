import { FILES } from '../../tables/files';

/**
 * Returns a script or template as it is in the repository. The build embeds these files, so
 * the library needs no file system and can be bundled.
 *
 * @param folder its folder in `lib/`, for example `server/scripts`
 */
export function textFile(folder: string, name: string): string {
  const text = FILES[`${folder}/${name}`];
  if (text === undefined) throw new Error(`lib/${folder}/${name} is not part of this build`);
  return text;
}

export const SCRIPT_NAME = /\.(sh|awk|lua)$/;

export function isScriptName(name: string): boolean {
  return SCRIPT_NAME.test(name);
}

/** What the repository adds to the name of a script with variants: `disk-aof.sh` is a `disk.sh`. */
const VARIANT = /^single-|-(aof|snapshots|redis|valkey)(?=\.sh$)/;

/** Whether a file of a ConfigMap is this library's script of that name, unchanged. */
export function isLibraryScript(name: string, text: string): boolean {
  if (!isScriptName(name)) return false;
  return Object.keys(FILES).some((path) => {
    if (FILES[path] !== text) return false;
    const source = path.slice(path.lastIndexOf('/') + 1);
    return source === name || source.replace(VARIANT, '') === name;
  });
}
