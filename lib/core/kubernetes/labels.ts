import { hasToken, refuse } from '../refusal';
import { isDnsName } from './names';

const NAME = /^[a-zA-Z0-9]([-._a-zA-Z0-9]{0,61}[a-zA-Z0-9])?$/;
const VALUE = /^([a-zA-Z0-9]([-._a-zA-Z0-9]{0,61}[a-zA-Z0-9])?)?$/;

/** Labels or annotations as in `metadata`. */
export type StringMap = { [key: string]: string };

/** Whether a string is a valid label value. */
export const isLabelValue = (value: string) => VALUE.test(value);

/**
 * Checks the user's labels for objects or pods.
 *
 * @throws if a key or a value is invalid, or the release sets the key: with another selector label,
 * the Services would not find the pods, and the selector of an installed StatefulSet cannot change
 */
export function userLabels(prop: string, labels: StringMap, reserved: StringMap): StringMap {
  for (const [key, value] of Object.entries(labels)) {
    checkKey(prop, key);
    refuseReserved(prop, key, Object.keys(reserved));
    if (!VALUE.test(value) && !hasToken(value)) {
      refuse({
        prop: `${prop}['${key}']`,
        reason: 'not a valid label value',
        got: value,
        allowed:
          'at most 63 letters, digits, dashes, underscores and dots, beginning and ending with ' +
          'a letter or digit',
        fix: 'correct it, or use an annotation instead',
      });
    }
  }
  return labels;
}

/**
 * Checks the user's annotations for objects or pods. Their values may be any text.
 *
 * @throws if a key is invalid, or the release sets the key
 */
export function userAnnotations(
  prop: string,
  annotations: StringMap,
  reserved: string[],
): StringMap {
  for (const key of Object.keys(annotations)) {
    checkKey(prop, key);
    refuseReserved(prop, key, reserved);
  }
  return annotations;
}

function checkKey(prop: string, key: string): void {
  const [name, ...prefix] = key.split('/').reverse();
  const prefixOk = prefix.length === 0 || (prefix.length === 1 && isDnsName(prefix[0]));
  if (prefixOk && NAME.test(name) && !hasToken(key)) return;
  refuse({
    prop: `${prop}['${key}']`,
    reason: 'not a valid label or annotation key',
    got: key,
    allowed:
      'an optional DNS prefix and a slash, then at most 63 letters, digits, dashes, ' +
      'underscores and dots',
    fix: "write it like 'team' or 'example.com/team'",
  });
}

function refuseReserved(prop: string, key: string, reserved: string[]): void {
  if (!reserved.includes(key)) return;
  refuse({
    prop: `${prop}['${key}']`,
    reason: 'the release sets this key itself',
    got: key,
    allowed: `any key except ${reserved.join(', ')}`,
    fix: 'use another key',
  });
}
