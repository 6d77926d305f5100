import { FILES } from '../../data/files';

/**
 * Returns a script or template exactly as it is in the repository. The build embeds these files, so
 * the library needs no file system and can be bundled.
 *
 * @param folder its folder in `lib/`, for example `server/scripts`
 */
export function textFile(folder: string, name: string): string {
  const text = FILES[`${folder}/${name}`];
  if (text === undefined) throw new Error(`lib/${folder}/${name} is not part of this build`);
  return text;
}
