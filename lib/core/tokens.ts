/** An AWS CDK token for a string or a list: `${Token[TOKEN.12]}`, `#{Token[TOKEN.13]}`. */
const STRING_TOKEN = /[$#]\{Token\[[^\]]+\]\}/;

/** An AWS CDK token for a number is a huge negative number, such as -1.888154589708815e289. */
function isNumberToken(value: number): boolean {
  return value > -2e289 && value < -1e289;
}

/**
 * Whether a value contains an AWS CDK token: a placeholder for a string, list or number that is
 * known only at deploy time. Checks accept tokens in values that are only copied into a manifest.
 */
export function hasToken(value: unknown): boolean {
  if (Array.isArray(value)) return value.some(hasToken);
  if (typeof value === 'number') return isNumberToken(value);
  return typeof value === 'string' && STRING_TOKEN.test(value);
}
