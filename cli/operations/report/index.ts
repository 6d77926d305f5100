export { archiveOf } from './archive';
export { isOwnContainer, Redaction } from './redaction';
