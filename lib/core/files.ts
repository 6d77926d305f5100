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

const SCRIPT_FILE = /\.(sh|awk|lua)$/;

/** Whether a text is one of this library's scripts, unchanged. */
export function isLibraryScript(text: string): boolean {
  return Object.keys(FILES).some((path) => SCRIPT_FILE.test(path) && FILES[path] === text);
}
