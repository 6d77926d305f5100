// Messages are written for the command line. This file rewrites their advice for the page, as
// `inYaml` rewrites TypeScript for a release file.

/** The path of the how-to guides, with a slash at the end. */
declare const GUIDES_PATH: string;
declare const location: { readonly origin: string };

export const guidesUrl = location.origin + GUIDES_PATH;

const REWRITES: readonly (readonly [RegExp, string])[] = [
  [/^--chart:/, 'Chart:'],
  [/^--at:/, 'Subchart key:'],
  [/^--adopt:(.*)leave it out/, 'Keep the names and the data:$1clear that checkbox'],
  [
    /add --chart NAME@VERSION, and --at PATH for a subchart/,
    'fill in "Chart" and "Chart version", and "Subchart key" for a subchart',
  ],
  [/use (the version that `helm list` shows): --chart .*/, 'enter $1 as "Chart version"'],
  [/pass --chart (\S+)@VERSION/, 'select $1'],
  [/pass (the one that you installed) as --chart/, 'select $1 as "Chart"'],
  [/add --at ([\w-]+)/, 'enter $1 as "Subchart key"'],
  [/use --helm RELEASE/, 'paste the output of `helm get values RELEASE`'],
  [/import with --helm/, 'paste the output of `helm get values RELEASE --all`'],
  [/import with --adopt/, 'select "Keep the names and the data"'],
  [/import without it/, 'clear "Keep the names and the data"'],
  [/import with --names new/, 'select "Use new names"'],
  [/"--names new"/, '"Use new names"'],
  [/import --as typescript/g, 'download the TypeScript'],
  [/pass such values as files/, 'add such values to the input'],
  [/pass (the file that you give to helm)/, 'paste $1'],
  [/ and import again/g, ''],
  [/Install a release file with `apply`/, 'Apply the manifests'],
  [/convert them with `npx [^`]*`/, 'select "Chart values", and paste them there'],
  [/add --verbose/, 'select "All keys"'],
  [/pass --accept KEY/, 'select "Accept" beside its warning'],
  [/, then run synth for further problems/, ''],
  [/`npx \S+ docs ([a-z-]+)`/g, `${guidesUrl}$1.html`],
];

/** Rewrites a message, or a report whose lines are not wrapped. */
export function inPlayground(text: string): string {
  const rewrite = (line: string) =>
    REWRITES.reduce((result, [advice, control]) => result.replace(advice, control), line);
  return text.split('\n').map(rewrite).join('\n');
}
