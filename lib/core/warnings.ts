import type { IConstruct } from 'constructs';

/** The context key with which an app that reads `warnings` itself keeps them from being printed. */
export const QUIET_CONTEXT = 'cdk8s-redis-ha:quiet';

/** A release's warnings about settings that are accepted, but probably unintended or unsafe. */
interface Warned {
  readonly name: string;
  readonly warnings: readonly string[];
}

/**
 * cdk8s has no warning API, but it prints the app's stderr. A warning is a plain line there, so
 * `NODE_OPTIONS` cannot suppress it and it appears even if the app exits early.
 */
export function printWarnings({ node, name, warnings }: IConstruct & Warned): void {
  if (node.tryGetContext(QUIET_CONTEXT) === true) return;
  for (const warning of warnings) console.warn(`[WARNING] ${name}: ${warning}`);
}
