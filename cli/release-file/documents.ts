import type { Document, LineCounter } from 'yaml';
import { offsetOf, yaml } from './positions';

/** A line and a column of a file, as editors count them: from 1. */
export interface Position {
  readonly line: number;
  readonly column: number;
}

/** What is wrong at a position of a file. */
export interface Fault extends Position {
  readonly text: string;
}

/** A document of a YAML file. */
export interface YamlDocument {
  /** Objects, lists, strings, numbers, `true`, `false` and `null`. Undefined if the document is not valid YAML. */
  readonly content?: unknown;
  /** What is wrong with the document; of several errors, the first. */
  readonly fault?: Fault;
  /** The position of the key or the list element that a path of props leads to, or of the nearest one above it. */
  positionOf(path: string): Position;
}

/** Kubernetes stores no object above 1.5 MB, and the parser takes seconds for 10 MB. */
const MOST_CHARACTERS = 1_000_000;

/** What messages call a file. */
export interface FileWords {
  /** What the file is. */
  readonly kind: string;
  /** What is wrong with an empty file. */
  readonly empty: string;
}

const RELEASE_FILE: FileWords = {
  kind: 'a release file',
  empty: "the file has no release; 'name: redis' is one, with all defaults",
};

const template = ({ kind }: FileWords) =>
  `${kind} has no templates: replace {{ }} by values, or let your template tool write the file first`;

/** The documents of a YAML file. Empty documents are left out, unless all of them are empty. */
export function documentsOf(text: string, words: FileWords = RELEASE_FILE): YamlDocument[] {
  if (text.length > MOST_CHARACTERS)
    return [
      withFault(
        `${words.kind} has at most ${MOST_CHARACTERS} characters, and this one ${text.length}`,
      ),
    ];
  const lines = new yaml.LineCounter();
  let parsed: Document.Parsed[];
  try {
    parsed = [
      ...yaml.parseAllDocuments(text, { lineCounter: lines, prettyErrors: false, merge: true }),
    ] as Document.Parsed[];
  } catch (error) {
    if (error instanceof RangeError) return [withFault('the YAML is nested too deeply')];
    throw error;
  }
  const documents = parsed
    .map((each) => documentOf(each, lines, text, words))
    .filter(({ content }) => content !== null);
  return documents.length > 0 ? documents : [withFault(words.empty)];
}

/** A file that can't be read at all. */
function withFault(text: string): YamlDocument {
  const begin = { line: 1, column: 1 };
  return { fault: { ...begin, text }, positionOf: () => begin };
}

function documentOf(
  parsed: Document.Parsed,
  lines: LineCounter,
  text: string,
  words: FileWords,
): YamlDocument {
  const positionAt = (offset: number): Position => {
    const { line, col } = lines.linePos(offset);
    return { line, column: col };
  };
  const begin = parsed.contents?.range[0] ?? parsed.range[0];
  const positionOf = (path: string) => positionAt(offsetOf(parsed, path) ?? begin);
  const [error] = [...parsed.errors, ...parsed.warnings];
  if (error) {
    const [key] = /[^\s:]*/.exec(text.slice(error.pos[0])) ?? [];
    const message =
      error.code === 'DUPLICATE_KEY'
        ? `the key ${key} is here a second time; keep one of them`
        : error.message;
    return {
      fault: {
        ...positionAt(error.pos[0]),
        text: text.includes('{{') ? `${message}; ${template(words)}` : message,
      },
      positionOf,
    };
  }
  const key = keyInBraces(parsed);
  if (key !== undefined)
    return { fault: { ...positionAt(key), text: template(words) }, positionOf };
  try {
    return { content: parsed.toJS(), positionOf };
  } catch (cause) {
    // An alias without an anchor, or so many copies of one that the content would fill the memory.
    if (!(cause instanceof ReferenceError)) throw cause;
    return { fault: { ...positionAt(begin), text: cause.message }, positionOf };
  }
}

/** The position of a key that is a map or a list: `name: {{ .Values.name }}` is valid YAML. */
function keyInBraces(parsed: Document.Parsed): number | undefined {
  let offset: number | undefined;
  yaml.visit(parsed, {
    Pair: (_, { key }) => {
      if (!yaml.isCollection(key)) return undefined;
      offset = key.range?.[0];
      return yaml.visit.BREAK;
    },
  });
  return offset;
}
