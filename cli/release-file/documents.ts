// Parses YAML from an untrusted file. Errors have a position, and never quote the file's text,
// which may contain a password.

import type { Document, LineCounter } from 'yaml';
import * as yaml from 'yaml';
import { toPlainContent, YamlFault } from './plain';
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
  /** The document's first error. */
  readonly fault?: Fault;
  /** The position of the key or list element at a prop path, or of its nearest parent. */
  findPosition(path: string): Position;
}

/** What kind of file is parsed. */
export interface FileOptions {
  /** What the file is, for error messages: `a values file`. */
  readonly kind: string;
  /** The error message for an empty file; undefined if the file may be empty. */
  readonly emptyMessage?: string;
  /** The maximum length in characters. */
  readonly maxLength?: number;
}

const RELEASE_FILE: FileOptions = {
  kind: 'a release file',
  emptyMessage: "the file has no release; the smallest one is 'name: redis'",
};

/** Kubernetes stores no object above 1.5 MB, and the parser takes seconds for 10 MB. */
const DEFAULT_MAX_LENGTH = 1_000_000;

/** No custom tags. Merge keys and repeated keys are left to `toPlainContent`. */
const PARSER_OPTIONS = {
  schema: 'core',
  resolveKnownTags: false,
  merge: false,
  uniqueKeys: false,
};

/** The parser's errors whose messages are safe to show, because they do not quote the file. */
const SAFE_ERROR_CODES: readonly yaml.ErrorCode[] = [
  'TAB_AS_INDENT',
  'BAD_INDENT',
  'MISSING_CHAR',
  'BLOCK_AS_IMPLICIT_KEY',
  'MULTILINE_IMPLICIT_KEY',
];
/** The message for any other error of the parser. */
const INVALID_YAML =
  'not valid YAML; quote a value that begins with a character such as ! | > @ % or has a backslash';
const NO_TEMPLATES = 'has no templates: replace {{ }} with values, or render the file first';

/** Far more levels than any manifest has, and far fewer than the call stack allows. */
const MAX_NESTING = 200;

/** What the documents of a file share. */
interface Source {
  readonly lines: LineCounter;
  /** Whether the file has `{{`, and so may be a template that was not rendered. */
  readonly mayBeTemplate: boolean;
  /** The advice to give for such a template. */
  readonly templateMessage: string;
}

/** Parses a YAML file's documents. Empty ones are skipped. */
export function parseDocuments(text: string, options: FileOptions = RELEASE_FILE): YamlDocument[] {
  const { kind, emptyMessage, maxLength = DEFAULT_MAX_LENGTH } = options;
  if (text.length > maxLength) {
    const limit = `${kind} is limited to ${maxLength} characters`;
    return [unreadableDocument(`${limit}, but this one has ${text.length}`)];
  }
  const lines = new yaml.LineCounter();
  const tokens = readTokens(text, lines);
  if (tokens === undefined) return [unreadableDocument('the YAML is nested too deeply')];
  const source: Source = {
    lines,
    mayBeTemplate: text.includes('{{'),
    templateMessage: `${kind} ${NO_TEMPLATES}`,
  };
  const documents = [...new yaml.Composer(PARSER_OPTIONS).compose(tokens)]
    .map((parsed) => toDocument(parsed, source))
    .filter(({ content }) => content !== null);
  if (documents.length === 0 && emptyMessage !== undefined)
    return [unreadableDocument(emptyMessage)];
  return documents;
}

/**
 * The first stage of parsing; undefined if the text is nested too deeply. The next stage is
 * recursive, and Node.js can abort if it compiles a regular expression on a full stack.
 */
function readTokens(text: string, lines: LineCounter): yaml.CST.Token[] | undefined {
  const parser = new yaml.Parser(lines.addNewLine);
  const tokens: yaml.CST.Token[] = [];
  lines.addNewLine(0);
  for (const lexeme of new yaml.Lexer().lex(text)) {
    tokens.push(...parser.next(lexeme));
    if (parser.stack.length > MAX_NESTING) return undefined;
  }
  return [...tokens, ...parser.end()];
}

/** A document with an error that has no better position than the start of the file. */
function unreadableDocument(message: string): YamlDocument {
  const start = { line: 1, column: 1 };
  return { fault: { ...start, text: message }, findPosition: () => start };
}

function toDocument(parsed: Document.Parsed, source: Source): YamlDocument {
  const { lines, templateMessage } = source;
  const contentStart = parsed.contents?.range[0] ?? parsed.range[0];
  const findPosition = (path: string) =>
    toPosition(lines, findOffset(parsed, path) ?? contentStart);

  const [parserError] = [...parsed.errors, ...parsed.warnings];
  if (parserError) {
    const text = describeParserError(parserError, source);
    return { fault: { ...toPosition(lines, parserError.pos[0]), text }, findPosition };
  }
  try {
    const content = toPlainContent(parsed.contents, templateMessage);
    return { content, findPosition };
  } catch (error) {
    if (!(error instanceof YamlFault)) throw error;
    return { fault: { ...toPosition(lines, error.offset), text: error.message }, findPosition };
  }
}

function describeParserError(error: yaml.YAMLError, source: Source): string {
  const message = SAFE_ERROR_CODES.includes(error.code) ? error.message : INVALID_YAML;
  return source.mayBeTemplate ? `${message}; ${source.templateMessage}` : message;
}

function toPosition(lines: LineCounter, offset: number): Position {
  const { line, col } = lines.linePos(offset);
  return { line, column: col };
}
