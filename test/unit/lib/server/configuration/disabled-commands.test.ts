import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { OPTIONAL_COMMANDS } from '../../../../../lib/server/configuration/disabled-commands';
import { refusal, render } from '../../../../support';

const root = join(__dirname, '../../../../..');

/** The lines of code that may talk to a server. The importer talks to none. */
const lines = ['lib', 'cli', 'chart/scripts']
  .flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((file) =>
      join(folder, file),
    ),
  )
  .filter((file) => /\.(sh|lua|ts|cfg)$/.test(file) && !file.startsWith('cli/import/'))
  .flatMap((file) => readFileSync(join(root, file), 'utf8').split('\n'))
  .filter((line) => !/^\s*(#|--|\/\/|\/?\*|export const OPTIONAL_COMMANDS)/.test(line));

/** The lines that send a command to a data server. `SENTINEL DEBUG` is another command. */
function linesSending(command: string): string[] {
  const forms = [
    // Shell: an argument of a function that runs the client.
    `(\\b(redis|ask|private)\\w*|CLI"?|cli\\.sh'?,?) (?!.*SENTINEL )(\\S+ )*'?${command}(?![\\w[])`,
    // TypeScript and Lua: the first word of a call or a list, or the word after its target.
    `(\\(([\\w.]+, )?|[[{] ?)'${command}[' ]`,
    // HAProxy.
    `(send "|\\\\n)${command}\\b`,
  ];
  return lines.filter((line) => forms.some((form) => new RegExp(form).test(line)));
}

test.each(['CONFIG', 'SAVE', 'RESTORE', 'XADD', 'QUIT'])('the search finds %s', (command) => {
  expect(linesSending(command)).not.toEqual([]);
});

test.each(OPTIONAL_COMMANDS)('%s can be disabled, and nothing sends it', (command) => {
  const { files } = render({ redisConfig: { [`rename-command ${command}`]: '' } });
  expect(files['redis.conf']).toContain(`\nrename-command ${command} ""\n`);
  expect(linesSending(command)).toEqual([]);
});

test.each([
  ['rename-command EVAL', ''],
  ['rename-command SHUTDOWN', '""'],
  ['rename-command KEYS', 'secret-name'],
  ['rename-command', 'KEYS "" secret-name'],
])('%s: %p is refused in favor of ACL users, without showing a new name', (key, value) => {
  const message = refusal(() => render({ redisConfig: { [key]: value } }));
  expect(message).toMatch(/DEBUG, FLUSHALL, FLUSHDB, KEYS.*Auth\.acl\(\)/);
  expect(message).not.toContain('secret-name');
});
