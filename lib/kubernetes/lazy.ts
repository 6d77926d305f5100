import { Lazy } from 'cdk8s';

/**
 * A value that cdk8s computes at synth, before it applies JSON patches. This is the only way in
 * which an object of a release depends on what happens after its construction.
 */
export function lazy<T>(produce: () => T): T {
  // cdk8s finds a Lazy by instanceof, which fails in an app with two copies of it. `resolve` works
  // there too.
  return Object.assign(Lazy.any({ produce }), { resolve: produce });
}
