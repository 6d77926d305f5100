export { ifEnabled } from './enabled';
export { checkNamespaces } from './namespaces';
export { meant } from './spelling';
export { checkType } from './type';
