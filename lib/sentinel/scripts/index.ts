export { memberFiles } from './files';
