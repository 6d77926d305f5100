// docs/reference/cli.md: the help of every command, as the command line prints it. Options
// that several commands share are listed once.

import { run } from '../../cli';

const INTRODUCTION = `# Command line

<!-- Generated from the help of the commands by \`npm run generate\`. -->

Run the CLI as \`npx cdk8s-redis-ha\`, or as \`kubectl redis-ha\` after a global install.
A *release* is one Redis installation, and a *member* is one of its pods. A *release file* holds a
release's [settings](props.md) as YAML.

Commands that talk to a cluster use your \`kubectl\`, 1.29 or later, and your permissions. They
override the preferences in a kuberc that would change how they delete or apply, such as
\`--interactive\` and \`--server-side\`. Before changing a release, a command asks for confirmation.
On a terminal, a command first lets you answer the login prompt of a credential plugin. The plugin
must cache its token, and must not have \`interactiveMode: Always\`, because a command then runs
kubectl many times without a terminal.`;

/** Arguments and options that several commands have, by their line in the help. */
const SHARED = [
  {
    line: /^ {2}name +the release; optional.*\n/m,
    row: '`[name]` | The release name. Optional if the namespace has only one release.',
  },
  { line: /^ {2}-y, --yes .*\n/m, row: '`-y`, `--yes` | Do not ask for confirmation.' },
  {
    line: /^ {2}--dry-run .*\n/m,
    row: '`--dry-run` | Show what would be done, and change nothing.',
  },
  {
    line: /^ {2}-o, --output <format> .*"json"\)\n/m,
    row: '`-o json`, `--output json` | Print the result as JSON.',
  },
];

interface Help {
  readonly words: string[];
  readonly help: string;
  readonly isGroup: boolean;
}

/** A line such as `  status   Show ...` in a list of commands, except for `help` and `shell`. */
const SUBCOMMAND = /^ {2}(?!help |shell )([a-z][a-z-]*) {2,}[A-Z]/gm;

/** The help of a command and of its subcommands. */
async function collectHelp(words: string[]): Promise<Help[]> {
  const { output: help = '' } = await run([...words, '--help']);
  const names = [...help.matchAll(SUBCOMMAND)].map(([, name]) => name);
  const below = await Promise.all(names.map((name) => collectHelp([...words, name])));
  return [{ words, help, isGroup: names.length > 0 }, ...below.flat()];
}

const block = (text: string) => `\`\`\`text\n${text}\`\`\``;

/** Removes the common options, and the headings that have nothing left below them. */
function withoutShared(help: string): string {
  let text = help;
  for (const { line } of SHARED) text = text.replace(line, '');
  return text
    .replace(/\nGlobal Options:\n( .*\n)*/, '')
    .replace(/^ {2}-h, --help .*\n/m, '')
    .replaceAll(/^(Arguments|Options):\n\n/gm, '');
}

export async function renderCli() {
  const [main, ...rest] = await collectHelp([]);
  const leaves = rest.filter(({ isGroup }) => !isGroup);
  const rows = SHARED.map(({ line, row }) => {
    const commands = leaves
      .filter(({ help }) => line.test(help))
      .map(({ words }) => `\`${words.join(' ')}\``);
    return `| ${row} | ${commands.join(', ')} |`;
  });
  const parts = [
    INTRODUCTION,
    block(main.help),
    '## Common options',
    '`-n`, `--context`, `--kubeconfig` and `--help` work with every command. Several commands ' +
      'also take\nthe following options, which their sections do not repeat:',
    ['| Option | Meaning | Commands |', '|---|---|---|', ...rows].join('\n'),
    ...leaves.flatMap(({ words, help }) => [`## ${words.join(' ')}`, block(withoutShared(help))]),
  ];
  return `${parts.join('\n\n')}\n`;
}
