export { ifEnabled } from './enabled';
export { checkFormat } from './limits';
export { checkNamespaces } from './namespaces';
export { closestMatch } from './spelling';
export { checkArguments, checkType, checkValue } from './type';
export { describeUnknownField, HINTS } from './unknown-fields';
