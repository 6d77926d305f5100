export { createArchive } from './archive';
export { collectReport } from './collect';
export { isLibraryContainer } from './redaction';
