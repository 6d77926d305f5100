// Generates docs/reference/cli.md: the usage, purpose and options of every command, from its help.

import { run } from '../../cli';

const INTRODUCTION = `# Command line

<!-- Generated from the help of the commands by \`npm run generate\`. -->

Run the CLI as \`npx cdk8s-redis-ha\`, or as \`kubectl redis-ha\` after a global install. A command's
\`--help\` explains each of its arguments and options, and has examples.

Commands that talk to a cluster use your \`kubectl\`, 1.29 or later, and your permissions. They
override kuberc preferences such as \`--interactive\` and \`--server-side\`. A credential plugin may
prompt you at the start of a command. It must cache its token, and must not have
\`interactiveMode: Always\`, because kubectl then runs many times without a terminal.

## Common options

Select a namespace with \`-n\` (\`--namespace\`), which \`synth\`, \`docs\` and \`completion\` refuse, and a
cluster with \`--context\` and \`--kubeconfig\`. Several commands also take these:

| Argument or option | Meaning |
|---|---|
| \`[name]\` | The release name. Optional if the namespace has only one release. |
| \`--yes\` | Do not ask for confirmation before changing a release. |
| \`--dry-run\` | Show what would be done, and change nothing. |
| \`--output <format>\` | With \`json\`, print the result as JSON. |`;

/** A line such as `  status   Show ...` in a list of commands, except for `help` and `shell`. */
const SUBCOMMAND = /^ {2}(?!help |shell )([a-z][a-z-]*) {2,}[A-Z]/gm;

/** A line such as `  -o, --output <file>   write ...`. Captures the long form. */
const OPTION = /^ {2}(?:-\w, )?(--(?!help)[\w-]+(?: <\w+>)?)/gm;

const EXIT_CODE = /exits\swith\scode|exit\scode\sis/;

const readHelp = async (words: string[]) => (await run([...words, '--help'])).output ?? '';

function renderCommand(words: string[], help: string): string[] {
  const [usage, purpose, ...rest] = help.split('\n\n');
  const optionLines = rest.find((paragraph) => paragraph.startsWith('Options:')) ?? '';
  const options = [...optionLines.matchAll(OPTION)].map(([, option]) => `\`${option}\``);
  return [
    `## ${words.join(' ')}`,
    `\`${usage.replace('Usage: ', '')}\``,
    purpose,
    ...rest.filter((paragraph) => EXIT_CODE.test(paragraph)),
    ...(options.length > 0 ? [`Options: ${options.join(', ')}`] : []),
  ];
}

/** The paragraphs about a command, or about its subcommands if it has any. */
async function renderCommands(words: string[]): Promise<string[]> {
  const help = await readHelp(words);
  const names = [...help.matchAll(SUBCOMMAND)].map(([, name]) => name);
  if (names.length === 0) return renderCommand(words, help);
  return (await Promise.all(names.map((name) => renderCommands([...words, name])))).flat();
}

export async function renderCli() {
  const [, exitCodes] = (await readHelp([])).split('Exit codes:\n');
  const parts = [
    INTRODUCTION,
    '## Exit codes',
    `\`\`\`text\n${exitCodes}\`\`\``,
    ...(await renderCommands([])),
  ];
  return `${parts.join('\n\n')}\n`;
}
