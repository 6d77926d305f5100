/** Whether a value switches something off: `false`, also in quotes. */
export function isOff(value: unknown): boolean {
  return value === false || (typeof value === 'string' && /^(false|no|off)$/i.test(value));
}

/** Whether a value switches something on: `true`, also in quotes, or a number other than 0. */
export function isOn(value: unknown): boolean {
  return (
    value === true ||
    (typeof value === 'number' && value !== 0) ||
    (typeof value === 'string' && /^(true|yes|on)$/i.test(value))
  );
}

/**
 * Whether a security toggle is on. Helm treats any non-empty string as true, so a placeholder such
 * as `${AUTH}` must not disable it.
 */
export function isNotOff(value: unknown): boolean {
  return !isOff(value) && value !== 0;
}
