export { clusterFiles } from './files';
