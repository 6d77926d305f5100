import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, writeFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { root } from '../../../tools/repository';
import { repeated } from '../../support/cli/any-input';

const folder = mkdtempSync(join(tmpdir(), 'signals-'));

// This kubectl knows its context, and otherwise hangs until it is stopped.
writeFileSync(
  join(folder, 'kubectl'),
  `#!/bin/sh
case "$*" in *config*) echo '{}'; exit ;; esac
trap 'touch "$MARK.stopped"; exit' TERM
touch "$MARK.started"
for _ in $(seq 300); do sleep 0.1; done
`,
  { mode: 0o755 },
);

function start(words: readonly string[], mark = ''): ChildProcess {
  const env = { ...process.env, PATH: `${folder}:${process.env.PATH}`, MARK: mark };
  return spawn(process.execPath, [join(root, 'build/cli/main.js'), ...words], { env });
}

async function appears(file: string): Promise<boolean> {
  for (let tries = 0; tries < 200 && !existsSync(file); tries++) await sleep(50);
  return existsSync(file);
}

describe.each(['SIGINT', 'SIGTERM'] as const)('%s', (signal) => {
  // Apply has run kubectl by then, and so has had a handler.
  test.each(['synth', 'apply'])(
    'ends %s while it computes',
    async (verb) => {
      // Writing to a named pipe ends only once the command is reading.
      const pipe = join(folder, `${verb}-${signal}.yaml`);
      execFileSync('mkfifo', [pipe]);
      const child = start([verb, pipe]);
      const exited = once(child, 'exit');
      await writeFile(
        pipe,
        repeated(5000, (index) => `---\nname: redis${index}`),
      );
      await sleep(300);
      child.kill(signal);
      // A deadline only tells a hang from an end: the whole computation takes much longer.
      const result = await Promise.race([exited, sleep(5000, 'still computing', { ref: false })]);
      child.kill('SIGKILL');
      expect(result).toEqual([null, signal]);
    },
    30_000,
  );

  test('stops the kubectl that a command waits for', async () => {
    const mark = join(folder, signal);
    const child = start(['status'], mark);
    expect(await appears(`${mark}.started`)).toBe(true);
    child.kill(signal);
    expect(await once(child, 'exit')).toEqual([130, null]);
    expect(await appears(`${mark}.stopped`)).toBe(true);
  }, 30_000);
});
