// The limits on one input file. docs/reference/input.md states them.

/**
 * The characters in a release file or a values file. Kubernetes stores no object above 1.5 MB, and
 * the parser takes seconds for 10 MB.
 */
export const MAX_SETTINGS_LENGTH = 1_000_000;

/** The characters in a file of manifests, which is room for about 400 releases. */
export const MAX_MANIFESTS_LENGTH = 50_000_000;

/**
 * The tokens in a file: its keys and values, and the punctuation and spaces between them. The parser
 * keeps an object for each, so a few megabytes of short ones would fill the memory.
 */
export const MAX_TOKENS = 2_000_000;

/** The characters that aliases may add. A few nested aliases can otherwise fill the memory. */
export const MAX_ALIAS_SIZE = 2_000_000;

/** The levels of maps and lists: far more than any manifest has, and far fewer than the stack. */
export const MAX_DEPTH = 64;

export const describeLengthLimit = (maxLength: number): string =>
  `the file is longer than the limit of ${maxLength} characters; split it into several files`;
