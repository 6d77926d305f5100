// Parses YAML from an untrusted file. Errors have a position, and never quote the file's text,
// which may contain a password.

import * as yaml from 'yaml';
import { KUBERNETES_DIALECT, RELEASE_DIALECT } from './dialects';
import { Guard, TOO_DEEP, YamlFault } from './guard';
import {
  describeLengthLimit,
  MAX_DEPTH,
  MAX_MANIFESTS_LENGTH,
  MAX_SETTINGS_LENGTH,
  MAX_TOKENS,
} from './limits';
import { findOffset } from './positions';
import {
  checkJsonComment,
  checkLeadingZeros,
  checkPastedText,
  describeParserError,
  looksLikeJson,
} from './syntax';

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

/** A kind of file. */
export interface Format {
  /** What the file is, for error messages: `a values file`. */
  readonly kind: string;
  readonly dialect: yaml.SchemaOptions;
  /** The error message for an empty file; undefined if the file may be empty. */
  readonly emptyMessage?: string;
  /** The maximum length in characters. */
  readonly maxLength: number;
  /** Refuses what is valid YAML, but not in this kind of file. Throws a YamlFault. */
  readonly check?: (document: yaml.Document) => void;
}

export const RELEASE_FILE: Format = {
  kind: 'a release file',
  dialect: RELEASE_DIALECT,
  emptyMessage: "the file has no release; the smallest one is 'name: redis'",
  maxLength: MAX_SETTINGS_LENGTH,
  check: checkLeadingZeros,
};

export const VALUES_FILE: Format = {
  kind: 'a values file',
  dialect: KUBERNETES_DIALECT,
  maxLength: MAX_SETTINGS_LENGTH,
};

export const MANIFEST_FILE: Format = {
  kind: 'a manifest file',
  dialect: KUBERNETES_DIALECT,
  maxLength: MAX_MANIFESTS_LENGTH,
};

const NO_TEMPLATES = 'has no templates: replace {{ }} with values, or render the file first';

const TOO_MANY_TOKENS =
  `the file has more than the limit of ${MAX_TOKENS} keys, values and separators; split it into ` +
  'several files';

/** What the documents of a file share. */
interface Source {
  readonly text: string;
  readonly lines: yaml.LineCounter;
  readonly guard: Guard;
  readonly format: Format;
  /** What to add to a syntax error: advice, if the file may be a template that was not rendered. */
  readonly advice: string;
}

/** Parses a YAML file's documents, or a stream of JSON objects. Empty documents are skipped. */
export function parseDocuments(given: string, format: Format = RELEASE_FILE): YamlDocument[] {
  const { kind, dialect, emptyMessage, maxLength } = format;
  if (given.length > maxLength) return [unreadableDocument(describeLengthLimit(maxLength))];
  // A carriage return alone ends a line in YAML, but not for the package.
  const text = given.replaceAll(/\r(?!\n)/g, '\n');
  if (hasTooManyTokens(text)) return [unreadableDocument(TOO_MANY_TOKENS)];
  const templateMessage = `${kind} ${NO_TEMPLATES}`;
  const source: Source = {
    text,
    lines: new yaml.LineCounter(),
    guard: new Guard(templateMessage),
    format,
    advice: text.includes('{{') ? `; ${templateMessage}` : '',
  };
  const options = { ...dialect, resolveKnownTags: false, uniqueKeys: false };
  const composer = new yaml.Composer({ ...options, logLevel: 'error' });
  const documents: YamlDocument[] = [];
  try {
    for (const parsed of composer.compose(readTokens(source))) {
      const document = toDocument(parsed, source);
      if (document.content !== null) documents.push(document);
      if (source.guard.isOverBudget) break;
    }
  } catch (error) {
    if (!(error instanceof YamlFault)) throw error;
    return [unreadableDocument(error.message, toPosition(source.lines, error.offset))];
  }
  if (documents.length === 0 && emptyMessage !== undefined)
    return [unreadableDocument(emptyMessage)];
  return documents;
}

/** The lexer alone is quick, and keeps nothing in memory. */
function hasTooManyTokens(text: string): boolean {
  if (text.length <= MAX_TOKENS) return false;
  let tokens = 0;
  for (const lexeme of new yaml.Lexer().lex(text)) {
    if (lexeme !== yaml.CST.SCALAR) tokens++;
    if (tokens > MAX_TOKENS) return true;
  }
  return false;
}

/**
 * The first stage of parsing. It stops at deep nesting, which would fill the memory here and the
 * stack in the next stage.
 *
 * @throws YamlFault
 */
function* readTokens({ text, lines }: Source): Generator<yaml.CST.Token> {
  const parser = new yaml.Parser(lines.addNewLine);
  lines.addNewLine(0);
  const isJson = looksLikeJson(text);
  let isUnquoted = false;
  for (const lexeme of new yaml.Lexer().lex(text)) {
    // In a JSON stream, nothing stands between two documents.
    if (lexeme === '{' && isAfterJsonObject(parser)) {
      yield* parser.end();
      yield* parser.next(yaml.CST.DOCUMENT);
    }
    yield* parser.next(lexeme);
    if (isJson && isUnquoted) checkJsonComment(lexeme, parser.offset - lexeme.length);
    // The lexer announces an unquoted text with a mark, which is not in the file.
    isUnquoted = lexeme === yaml.CST.SCALAR;
    // The stack has more than the collections, so the exact limit is left to the guard.
    if (parser.stack.length > 2 * MAX_DEPTH) throw new YamlFault(0, TOO_DEEP);
  }
  yield* parser.end();
}

/** Whether the current document is a `{ ... }` that has been closed. */
function isAfterJsonObject({ stack: [document, openToken] }: yaml.Parser): boolean {
  const root = openToken ?? (document?.type === 'document' ? document.value : undefined);
  return root?.type === 'flow-collection' && root.end.length > 0;
}

/** A document with an error that concerns the whole file. */
function unreadableDocument(message: string, position = { line: 1, column: 1 }): YamlDocument {
  return { fault: { ...position, text: message }, findPosition: () => position };
}

function toDocument(parsed: yaml.Document.Parsed, source: Source): YamlDocument {
  const { lines } = source;
  const contentStart = parsed.contents?.range[0] ?? parsed.range[0];
  const findPosition = (path: string) =>
    toPosition(lines, findOffset(parsed, path) ?? contentStart);
  try {
    return { content: readContent(parsed, source), findPosition };
  } catch (error) {
    if (!(error instanceof YamlFault)) throw error;
    return { fault: { ...toPosition(lines, error.offset), text: error.message }, findPosition };
  }
}

/** @throws YamlFault */
function readContent(parsed: yaml.Document.Parsed, source: Source): unknown {
  const { text, guard, format, advice } = source;
  checkPastedText(parsed, text);
  const [error] = [...parsed.errors, ...parsed.warnings];
  if (error) throw new YamlFault(error.pos[0], describeParserError(error, text) + advice);
  guard.check(parsed);
  format.check?.(parsed);
  try {
    return parsed.toJS();
  } catch {
    // After the guard, only a merge key can fail.
    throw new YamlFault(parsed.contents ?? 0, '<< merges a map, or a list of maps');
  }
}

function toPosition(lines: yaml.LineCounter, offset: number): Position {
  const { line, col } = lines.linePos(offset);
  return { line, column: col };
}
