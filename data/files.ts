// What tools/package/embed.ts has copied from the repository, so that no file is read at run time.

import embedded from './generated/files.json';

export const PACKAGE = embedded.PACKAGE;

/** The scripts and templates, by their path in lib/. */
export const FILES: { readonly [path: string]: string | undefined } = embedded.FILES;
