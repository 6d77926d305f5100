export { ifEnabled } from './enabled';
export { checkNamespaces } from './namespaces';
export { closestMatch } from './spelling';
export { checkType } from './type';
