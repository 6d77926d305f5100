import type { Document, LineCounter } from 'yaml';
import * as yaml from 'yaml';
import { plainContent, YamlFault } from './plain';
import { findOffset } from './positions';

/** A 1-based line and column. */
export interface Position {
  readonly line: number;
  readonly column: number;
}

/** An error at a position in a file. */
export interface Fault extends Position {
  readonly text: string;
}

/** One document in a YAML file. */
export interface YamlDocument {
  /**
   * Objects, lists, strings, numbers, `true`, `false` and `null`. Undefined if the document is not
   * valid YAML.
   */
  readonly content?: unknown;
  /** Where it begins and ends in the file's text. */
  readonly range?: readonly [start: number, end: number];
  /** The document's first error. */
  readonly fault?: Fault;
  /** The position of the key or list element at a prop path, or of its nearest parent. */
  findPosition(path: string): Position;
}

/** Kubernetes stores no object above 1.5 MB, and the parser takes seconds for 10 MB. */
const MOST_CHARACTERS = 1_000_000;

/** Only plain data. `plainContent` merges maps and finds repeated keys. */
const OPTIONS = {
  prettyErrors: false,
  schema: 'core',
  resolveKnownTags: false,
  merge: false,
  uniqueKeys: false,
};

/** The parser's messages that quote nothing of the text, which may be a password. */
const SAFE =
  /^(TAB_AS_INDENT|BAD_INDENT|MISSING_CHAR|BLOCK_AS_IMPLICIT_KEY|MULTILINE_IMPLICIT_KEY)$/;
const TOO_DEEP = 'the YAML is nested too deeply';
const OTHERWISE =
  'not valid YAML; quote a value that begins with a character such as ! | > @ % or has a backslash';

/** How error messages describe a file. */
export interface FileWords {
  /** What the file is. */
  readonly kind: string;
  /** The error message for an empty file; undefined if the file may be empty. */
  readonly empty?: string;
  /** The maximum length in characters. */
  readonly limit?: number;
}

const RELEASE_FILE: FileWords = {
  kind: 'a release file',
  empty: "the file has no release; the smallest one is 'name: redis'",
};

const template = ({ kind }: FileWords) =>
  `${kind} has no templates: replace {{ }} with values, or render the file first`;

/** Parses a YAML file's documents. Empty ones are skipped. */
export function parseDocuments(text: string, words: FileWords = RELEASE_FILE): YamlDocument[] {
  const { limit = MOST_CHARACTERS } = words;
  if (text.length > limit)
    return [
      withFault(`${words.kind} is limited to ${limit} characters, but this one has ${text.length}`),
    ];
  const lines = new yaml.LineCounter();
  let parsed: Document.Parsed[];
  try {
    parsed = [
      ...yaml.parseAllDocuments(text, { ...OPTIONS, lineCounter: lines }),
    ] as Document.Parsed[];
  } catch (error) {
    if (error instanceof RangeError) return [withFault(TOO_DEEP)];
    throw error;
  }
  const hasBraces = text.includes('{{');
  const documents = parsed
    .map((each) => toDocument(each, lines, hasBraces, words))
    .filter(({ content }) => content !== null);
  return documents.length > 0 || words.empty === undefined ? documents : [withFault(words.empty)];
}

/** A file that can't be read at all. */
function withFault(text: string): YamlDocument {
  const begin = { line: 1, column: 1 };
  return { fault: { ...begin, text }, findPosition: () => begin };
}

function toDocument(
  parsed: Document.Parsed,
  lines: LineCounter,
  hasBraces: boolean,
  words: FileWords,
): YamlDocument {
  const positionAt = (offset: number): Position => {
    const { line, col } = lines.linePos(offset);
    return { line, column: col };
  };
  const begin = parsed.contents?.range[0] ?? parsed.range[0];
  const findPosition = (path: string) => positionAt(findOffset(parsed, path) ?? begin);
  const failed = (offset: number, message: string) => ({
    fault: { ...positionAt(offset), text: message },
    findPosition,
  });
  const [error] = [...parsed.errors, ...parsed.warnings];
  if (error?.code === 'RESOURCE_EXHAUSTION') return withFault(TOO_DEEP);
  if (error) {
    const message = SAFE.test(error.code) ? error.message : OTHERWISE;
    return failed(error.pos[0], hasBraces ? `${message}; ${template(words)}` : message);
  }
  try {
    return {
      content: plainContent(parsed.contents, template(words)),
      range: [parsed.range[0], parsed.range[2]],
      findPosition,
    };
  } catch (cause) {
    if (!(cause instanceof YamlFault)) throw cause;
    return failed(cause.offset, cause.message);
  }
}
