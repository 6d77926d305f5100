import { Lazy } from 'cdk8s';

/** A value that cdk8s computes at synth, before it applies the JSON patches of the object. */
export function lazy<T>(produce: () => T): T {
  // Another copy of cdk8s in the app does not recognize our Lazy, but it calls `resolve`.
  return Object.assign(Lazy.any({ produce }), { resolve: produce });
}
