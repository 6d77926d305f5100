export { ifEnabled } from './enabled';
export { fieldPath } from './fields';
export { checkFormat, checkLimits } from './limits';
export { checkNamespaces } from './namespaces';
export { closestMatch } from './spelling';
export { checkArguments, checkType, checkValue } from './type';
export { describeUnknownField, HINTS } from './unknown-fields';
