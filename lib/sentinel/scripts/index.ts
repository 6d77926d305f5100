export { filesForJobs, memberFiles, START_SCRIPTS } from './files';
