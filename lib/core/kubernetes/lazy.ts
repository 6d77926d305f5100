import { Lazy } from 'cdk8s';

/** A value that cdk8s computes at synth time, before it applies JSON patches. */
export function lazy<T>(produce: () => T): T {
  // cdk8s detects a Lazy with instanceof, which fails if an app has two copies of cdk8s. It also
  // resolves any object that has a `resolve` method, so the value gets one as a fallback.
  return Object.assign(Lazy.any({ produce }), { resolve: produce });
}
