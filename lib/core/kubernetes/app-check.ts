import type { IConstruct } from 'constructs';
import { type Refusal, refusalText } from '../refusal';

/** Looks at a whole app at synth. */
type AppCheck = (root: IConstruct) => Refusal[];

const checksByApp = new WeakMap<IConstruct, Set<AppCheck>>();

/**
 * Adds a check to a construct's app, unless the app has it already. A check for each release would
 * be slow, because cdk8s validates the whole app again for each chart.
 */
export function addAppCheck(construct: IConstruct, check: AppCheck): void {
  const { root } = construct.node;
  const checks = checksByApp.get(root) ?? new Set();
  if (checks.has(check)) return;
  checksByApp.set(root, checks.add(check));
  root.node.addValidation({ validate: () => check(root).map(refusalText) });
}
