import { CLASSES, STRUCTS } from '../../data/props';
import { isMap } from './plain';
import { splitPath } from './positions';

/** A prop's location in a release file. */
export interface FilePath {
  /** The path of the prop, or of the value that stands for it, or of its first missing key. */
  readonly path: string;
  /** Whether the file has that path. If not, the refusal is about a default. */
  readonly isSet: boolean;
}

/**
 * Maps a library prop path to the file: `storage.size` becomes
 * `storage.persistentVolumeClaim.size`, and `engine.version` may be just `engine.redis`.
 *
 * @param factories the factories of the file by their paths
 */
export function filePath(
  prop: string,
  content: unknown,
  factories: ReadonlyMap<string, string>,
): FilePath {
  let [path, value] = ['', content];
  const has = (step?: string) =>
    step !== undefined && typeof value === 'object' && value !== null && Object.hasOwn(value, step);
  const spelled = (step: string) => {
    if (Array.isArray(value)) return `${path}[${step}]`;
    const isField = /^[\w-]+$/.test(step) && !prop.includes(`['${step}']`);
    return isField ? `${path}${path && '.'}${step}` : `${path}['${step}']`;
  };
  const enter = (step: string) => {
    [path, value] = [spelled(step), (value as { [key: string]: unknown })[step]];
  };
  const steps = splitPath(prop);
  for (const [index, step] of steps.entries()) {
    const factory = factories.get(path);
    if (factory !== undefined && !has(step)) enter(factory);
    if (has(step)) enter(step);
    // A first parameter can stand alone, without its name.
    else if (factory !== undefined && has(steps[index + 1])) continue;
    else if (isMap(value)) return { path: spelled(step), isSet: false };
    else break;
  }
  return { path, isSet: true };
}

/** Rewrites the prop paths in a message as file paths: `storage.emptyDir.sizeLimit`. */
export function withFactories(text: string, factories: ReadonlyMap<string, string>): string {
  return text.replaceAll(/(?<![\w./"-])([a-z]\w*)\.(\w+)/g, (mention, prop, field) => {
    const type = Object.hasOwn(STRUCTS.RedisProps, prop) ? STRUCTS.RedisProps[prop] : '';
    const owners = Object.entries(CLASSES[type] ?? {})
      .filter(([, { props = '', ...leading }]) =>
        Object.hasOwn({ ...leading, ...STRUCTS[props.replace('!', '')] }, field),
      )
      .map(([factory]) => factory);
    const factory = owners.find((each) => each === factories.get(prop)) ?? owners[0];
    return factory === undefined ? mention : `${prop}.${factory}.${field}`;
  });
}
