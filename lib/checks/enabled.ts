/** A feature that a user can disable. */
interface Feature {
  readonly enabled?: boolean;
}

/**
 * The props of a feature; undefined if the feature is off, because its prop is missing or has
 * `enabled: false`.
 */
export function ifEnabled<T extends Feature>(props: T | undefined): T | undefined {
  return props?.enabled === false ? undefined : props;
}
