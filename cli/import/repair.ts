import { type Refusal, refuse } from '../../lib/internal';
import { stepsOf } from '../release/file';
import { restrictsAccess } from './access';
import { synthesize } from './synthesis';
import type { Translation } from './translation';
import { isTree } from './tree';

/** The maximum number of repairs before the import gives up. */
const MOST = 200;

/**
 * Replaces each value that the library rejects with the nearest valid one, until the release
 * synthesizes. The library's refusals supply the fixes; only the rules for `members` and `name` are
 * duplicated here.
 *
 * @returns the manifests of the release as JSON text
 */
export function repair(translation: Translation): string {
  const seen = new Map<string, number>();
  for (let attempt = 0; attempt < MOST; attempt += 1) {
    const refusal = synthesize(translation.release);
    if (typeof refusal === 'string') return refusal;
    const key = `${refusal.prop}: ${refusal.reason}`;
    const times = seen.get(key) ?? 0;
    seen.set(key, times + 1);
    const path = pathOf(translation, refusal.prop);
    // Drop the details after the colon, which describe the removed value.
    const [reason] = refusal.reason.split(': ');
    const why = needsNamespace(refusal, translation)
      ? `${reason}: import again with --namespace`
      : reason;
    const outcome = refusal.reserved ? 'not needed' : 'not possible';
    // Don't retry a failed repair: remove the value, and if that fails too, the whole prop.
    const changes = times === 0 ? changesFor(refusal, translation) : {};
    if (path.length === 0) refuse(refusal);
    if (restrictsAccess(translation, path) || path[0] === 'engine')
      keepClosed(translation, times > 1 && !isElement(path) ? path.slice(0, 1) : path, why);
    else if (isInContainer(path)) omitContainer(translation, path, why);
    else if (times > 1) translation.drop(path.slice(0, 1), { outcome, why });
    else if (refusal.reserved) translation.drop(path, { outcome, why });
    else if (Object.keys(changes).length === 0) remove(translation, path, why);
    else
      for (const [prop, value] of Object.entries(changes))
        translation.change(prop, value, why, path);
  }
  return refuse({
    prop: 'values',
    reason: `more than ${MOST} values are invalid`,
    allowed: 'the values of a working Helm release',
    fix: 'pass the output of `helm get values`',
  });
}

/**
 * Removes a value that restricts access, and reports it as dangerous. Where the default would admit
 * more clients, the release gets a value that admits none.
 */
function keepClosed(translation: Translation, path: readonly string[], problem: string): void {
  const [prop, second] = path;
  const danger = (why: string) => ({ outcome: 'dangerous', why: `${problem}, so ${why}` }) as const;
  const list = path.slice(0, prop === 'auth' ? 3 : 2);
  const elements = translation.get(list);
  if (Array.isArray(elements) && elements.length > 0) {
    const index = Number(path[list.length] ?? Number.NaN);
    const details = danger('this entry is omitted, and its clients are rejected');
    if (Number.isInteger(index)) translation.omitElement(list, index, details);
    else {
      translation.addPart(list, details);
      translation.set(list, []);
    }
  } else if (prop === 'tls' && second !== undefined) {
    const isName = (path[2] ?? 'secret') === 'secret';
    translation.drop(
      isName ? 'tls.fromSecret.secret' : path,
      danger('you must check the tls prop'),
    );
    if (isName) translation.set('tls.fromSecret.secret', 'name-your-secret');
  } else if (prop === 'services' && second !== undefined) {
    for (const key of Object.keys(isTree(elements) ? elements : {}))
      if (key !== 'name') translation.drop([...list, key], danger('the Service is not exposed'));
    translation.set(list, translation.get(list) ?? {});
  } else translation.drop(path, danger('this setting is omitted'));
}

function isInContainer(path: readonly string[]): boolean {
  return /^pod\.(sidecars|initContainers)\.\d+/.test(path.join('.'));
}

/** Omits a sidecar or init container. That is dangerous, because it may take the backups. */
function omitContainer(translation: Translation, path: readonly string[], problem: string): void {
  const [list, index] = [path.slice(0, 2), Number(path[2])];
  const containers = translation.get(list) as unknown[];
  const container = containers[index];
  const below = path.slice(3);
  const isMount = /^volume(Mounts|Devices)\.\d+\.name$/.test(below.join('.'));
  const reason = isMount
    ? `the release has no volume ${below.reduce(childOf, container)} (its data is on the volume data)`
    : problem;
  translation.addPart(list, {
    part: String(childOf(container, 'name') ?? `element ${index + 1}`),
    outcome: 'dangerous',
    why: `${reason}, so this container is omitted: if you need it, add it to ${list.join('.')}`,
  });
  const others = containers.filter((_, at) => at !== index);
  if (others.length > 0) translation.set(list, others);
  else translation.drop(list, { outcome: 'not possible', why: 'every container is omitted' });
}

/** Whether a path is in a peer or user. The next one takes its index, and may fail the same way. */
function isElement(path: readonly string[]): boolean {
  return /^\d+$/.test(path[path[0] === 'auth' ? 3 : 2] ?? '');
}

/** Whether the release would work in a known namespace. */
function needsNamespace({ prop }: Refusal, { release }: Translation): boolean {
  if (release.namespace !== undefined) return false;
  const result = synthesize({ ...release, namespace: 'default' });
  return typeof result === 'string' || result.prop !== prop;
}

type Changes = { readonly [prop: string]: unknown };

/**
 * The nearest values that work: the minimum that the refusal names, or the nearest valid number of
 * members or name.
 */
function changesFor({ prop, minimum = {} }: Refusal, translation: Translation): Changes {
  if (prop === 'members') return { members: nearestMembers(Number(translation.get('members'))) };
  if (prop === 'name') return { name: nearestName(String(translation.get('name'))) };
  if (prop === 'storage.sizeLimit') return { 'storage.emptyDir.medium': undefined };
  return Object.fromEntries(
    Object.entries(minimum).map(([each, value]) => [
      each === 'storage' ? sizeOf(translation) : each,
      value,
    ]),
  );
}

/** An even number of members tolerates no more failures than the odd number below it. */
function nearestMembers(members: number): number {
  if (!(members >= 2)) return 3;
  const whole = Math.min(Math.floor(members), 9);
  return whole === 2 ? 3 : whole - ((whole + 1) % 2);
}

function nearestName(name: string): string {
  const label = name
    .toLowerCase()
    .replaceAll(/[^a-z0-9-]+/g, '-')
    .replaceAll(/^[^a-z]+/g, '')
    .slice(0, 52)
    .replace(/-+$/, '');
  return label === '' || label === name ? 'redis' : label;
}

function sizeOf(translation: Translation): string {
  return translation.get('storage.emptyDir') === undefined
    ? 'storage.persistentVolumeClaim.size'
    : 'storage.emptyDir.sizeLimit';
}

/** Removes the value at a path, or its nearest parent. In a list, removes only the element. */
function remove(translation: Translation, path: readonly string[], problem: string): void {
  const index = path.findIndex((_, length) =>
    Array.isArray(translation.get(path.slice(0, length))),
  );
  const list = index < 0 ? path : path.slice(0, index);
  const elements = translation.get(list);
  const hasDefault = path.length === 1 && !isTree(elements) && !Array.isArray(elements);
  if (hasDefault) translation.change(path, undefined, problem);
  else if (!Array.isArray(elements) || elements.length < 2)
    translation.drop(list, { outcome: 'not possible', why: problem });
  else
    translation.change(
      list,
      elements.filter((_, each) => each !== Number(path[index])),
      problem,
    );
}

/** Maps a prop path to the release file. The library's paths omit factory names. */
function pathOf(translation: Translation, prop: string): string[] {
  const path: string[] = [];
  let value: unknown = translation.release;
  for (const step of stepsOf(prop)) {
    const [only] = isTree(value) && Object.keys(value).length === 1 ? Object.keys(value) : [];
    const child = childOf(value, step);
    const below = only === undefined ? undefined : childOf(childOf(value, only), step);
    if (child === undefined && below === undefined) break;
    path.push(...(child === undefined && only !== undefined ? [only] : []), step);
    value = child ?? below;
  }
  return path;
}

function childOf(value: unknown, step: string): unknown {
  if (Array.isArray(value)) return value[Number(step)];
  return isTree(value) && Object.hasOwn(value, step) ? value[step] : undefined;
}
