import type { IConstruct } from 'constructs';

/** An app that reports a release's `warnings` itself sets this context key to `true`. */
export const QUIET_CONTEXT = 'cdk8s-redis-ha:quiet';

/** A release, with warnings about settings that are accepted but probably unintended or unsafe. */
interface HasWarnings {
  readonly name: string;
  readonly warnings: readonly string[];
}

/**
 * Prints a release's warnings to stderr. cdk8s has no warning API, but it shows the app's stderr.
 * Unlike `process.emitWarning()`, a plain line cannot be suppressed by `NODE_OPTIONS`, and appears
 * even if the app exits early.
 */
export function printWarnings({ node, name, warnings }: IConstruct & HasWarnings): void {
  if (node.tryGetContext(QUIET_CONTEXT) === true) return;
  for (const warning of warnings) console.warn(`[WARNING] ${name}: ${warning}`);
}
