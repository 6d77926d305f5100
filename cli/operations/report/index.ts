export { createArchive } from './archive';
export { collectReport } from './collect';
export { isOwnContainer } from './redaction';
