import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { root } from '../../../tools/repository';

test.each([
  ['synth -', 'name: late', 'name: late-headless'],
  ['import - --chart bitnami/redis@20.1.0', 'fullnameOverride: late', 'name: late'],
])('%s waits for a slow command that writes to standard input', (command, input, output) => {
  const program = join(root, 'build/cli/main.js');
  // The padding exceeds the pipe's buffer, so the pause begins only once the program is reading.
  const writer = `yes '#' | head -n 100000; sleep 0.2; echo '${input}'`;
  const line = `(${writer}) | "$0" "$1" ${command}`;
  const { stdout, status } = spawnSync('sh', ['-c', line, process.execPath, program]);
  expect(status).toBe(0);
  expect(String(stdout)).toContain(output);
});
