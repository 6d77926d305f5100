// The command line, for a user whose kubeconfig has a credential plugin that prompts.

import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ENTER, inTerminal } from '../../support/cli/terminal';
import { cliSession, PROGRAM } from '../../support/e2e/cli-session';
import { kubectl } from '../../support/e2e/command';

const { release, folder, edit, attempt, step } = cliSession();
const kubeconfig = join(folder, 'kubeconfig');

/** Like a real plugin, it asks once, and then uses its cache. Without a terminal, it only waits. */
const PLUGIN = `#!/bin/sh
if [ ! -e logged-in ]; then
  echo 'Enter the code ABCD-1234' >&2
  [ -t 0 ] || exec sleep 150
  read -r code && [ "$code" = ABCD-1234 ] && touch logged-in || exit 1
fi
cat credential.json
`;

function answer(code: string, ...words: string[]) {
  rmSync(join(folder, 'logged-in'), { force: true });
  const flags = ['-n', release.namespace, `--kubeconfig=${kubeconfig}`];
  const keys = [[/ABCD-1234/, code + ENTER] as const];
  return inTerminal([process.execPath, PROGRAM, ...words, ...flags], { cwd: folder, keys });
}

step('a kubeconfig with a plugin', async () => {
  const config = JSON.parse(await kubectl('config view --minify --flatten -o json'));
  const { user } = config.users[0];
  const decode = (key: string) => user[key] && Buffer.from(user[key], 'base64').toString();
  const status = {
    token: user.token,
    clientCertificateData: decode('client-certificate-data'),
    clientKeyData: decode('client-key-data'),
  };
  const apiVersion = 'client.authentication.k8s.io/v1';
  const credential = { apiVersion, kind: 'ExecCredential', status };
  const command = join(folder, 'plugin');
  config.users[0].user = { exec: { apiVersion, command, interactiveMode: 'IfAvailable' } };
  writeFileSync(join(folder, 'credential.json'), JSON.stringify(credential));
  writeFileSync(command, PLUGIN, { mode: 0o755 });
  writeFileSync(kubeconfig, JSON.stringify(config));
  expect(await kubectl(['config', 'view', `--kubeconfig=${kubeconfig}`])).toContain(command);
});

step('the prompt is shown, and can be answered', async () => {
  expect(await answer('ABCD-1234', 'apply', edit({}), '--dry-run')).toMatchObject({ code: 0 });
  expect(await answer('ABCD-1234', 'diff', edit({}), '--allow-new')).toMatchObject({ code: 0 });
});

step('a failed login ends the command, without a second prompt', async () => {
  const { screen, code } = await answer('wrong', 'status');
  expect(screen.match(/Enter the code/g)).toHaveLength(1);
  expect(code).toBe(1);
});

step(
  'without a terminal, the timeout shows the prompt, and does not wait for the plugin',
  async () => {
    const started = Date.now();
    const { stderr, code } = await attempt('status', `--kubeconfig=${kubeconfig}`);
    expect(stderr).toContain('ABCD-1234');
    expect(code).toBe(1);
    expect(Date.now() - started).toBeLessThan(150_000); // the plugin still runs
  },
);
