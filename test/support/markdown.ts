// The code blocks of the documentation, for the tests that run them.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const ROOT = join(__dirname, '../..');

export interface CodeBlock {
  /** The path of its page in the repository. */
  readonly page: string;
  /** The line of its opening fence. */
  readonly line: number;
  readonly language: string;
  /** Without the indentation that it has in a list. */
  readonly code: string;
  /** The text between the previous block and this one. */
  readonly textBefore: string;
}

/** The same settings in two forms: a construct, and YAML in a folded section right below it. */
export interface SettingsExample {
  readonly construct: CodeBlock;
  readonly yaml: CodeBlock;
}

/** A fenced block, which may be indented: "```ts\nnew Redis(chart, 'redis');\n```". */
const FENCED = /^(?<indent> *)```(?<language>\w+)\n(?<code>.*?)^ *```$/gms;

/** Nothing but the start of a folded section: "<details>\n<summary>Release file</summary>". */
const FOLD = /^\s*<details>\s*<summary>.*<\/summary>\n\n$/;

/** The start of a manifest, "apiVersion: v1", or of another tool's file, "# prometheus.yml". */
const OTHER_YAML = /^(apiVersion:|# \S+\.ya?ml\n)/;

/** The paths of the pages in a folder of the repository, and in the folders below it. */
export function listPages(folder: string): string[] {
  return readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.md'))
    .map((file) => join(folder, file));
}

export function readBlocks(page: string): CodeBlock[] {
  const text = readFileSync(join(ROOT, page), 'utf8');
  const blocks: CodeBlock[] = [];
  let previousEnd = 0;
  for (const match of text.matchAll(FENCED)) {
    const [whole, indent, language, code] = match;
    blocks.push({
      page,
      line: text.slice(0, match.index).split('\n').length,
      language,
      code: code.replaceAll(new RegExp(`^${indent}`, 'gm'), ''),
      textBefore: text.slice(previousEnd, match.index),
    });
    previousEnd = match.index + whole.length;
  }
  return blocks;
}

/** The code of a page's first block that has this language and contains this text. */
export function findCode(page: string, language: string, text: string): string {
  const found = readBlocks(page).find(
    (block) => block.language === language && block.code.includes(text),
  );
  if (found === undefined) throw new Error(`${page} has no ${language} block with ${text}`);
  return found.code;
}

/** Whether a block has the settings of a release in YAML. */
export function isReleaseFile({ language, code }: CodeBlock): boolean {
  return language === 'yaml' && !OTHER_YAML.test(code);
}

export function readSettingsExamples(page: string): SettingsExample[] {
  const blocks = readBlocks(page);
  const examples: SettingsExample[] = [];
  for (const [index, yaml] of blocks.entries()) {
    const construct = blocks[index - 1];
    if (isReleaseFile(yaml) && construct?.language === 'ts' && FOLD.test(yaml.textBefore))
      examples.push({ construct, yaml });
  }
  return examples;
}
