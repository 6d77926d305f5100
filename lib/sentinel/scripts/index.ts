export { isDurable, LIBRARY_FILES, memberFiles, type RuntimeSettings } from './files';
