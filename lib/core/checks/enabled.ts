/** A feature that a user can disable. */
interface Feature {
  readonly enabled?: boolean;
}

/** Returns a feature's props, or undefined if they are missing or have `enabled: false`. */
export function ifEnabled<T extends Feature>(props: T | undefined): T | undefined {
  return props?.enabled === false ? undefined : props;
}
