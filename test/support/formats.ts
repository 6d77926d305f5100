import { checkLimits, UNITS } from '../../lib/core/checks/limits';

/** A function that returns a value of this format, and refuses any other. */
export const inFormat = (format: string) => (path: string, value: unknown) => {
  checkLimits(format in UNITS ? format : 'string', path, value, [format]);
  return value;
};
