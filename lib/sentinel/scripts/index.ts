export { filesForJobs, memberFiles } from './files';
