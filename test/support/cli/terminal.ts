import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { stripVTControlCharacters } from 'node:util';
import { bundle } from '../../../tools/package/bundle';
import { answer, type Script } from './kubectl';

// The bundled command line in a real pseudo-terminal, with a scripted kubectl in its PATH.
// It needs Python, which `npm test` must not: so only other tiers use it.

const folder = mkdtempSync(join(tmpdir(), 'terminal-'));

export const ENTER = '\r';
export const CTRL_C = '\u0003';
export const DOWN = '\u001b[B';

const PTY = 'import os, pty, sys; sys.exit(os.waitstatus_to_exitcode(pty.spawn(sys.argv[1:])))';

/** Passes its arguments and its input to the test, which answers in lines of JSON. */
const KUBECTL = `#!/usr/bin/env -S python3 -S
import json, os, socket, sys
test = socket.socket(socket.AF_UNIX)
test.connect(os.environ['TEST_SOCKET'])
given = '' if os.isatty(0) else sys.stdin.buffer.read().decode('latin1')
test.sendall(json.dumps([sys.argv[1:], given]).encode())
test.shutdown(socket.SHUT_WR)
for line in test.makefile():
    part = json.loads(line)
    os.write(1, part['stdout'].encode())
    os.write(2, part.get('stderr', '').encode())
sys.exit(part['code'])
`;

export interface TerminalOptions {
  /** Without it, the real kubectl is used. */
  readonly kubectl?: Script;
  /** What to type, in order, each as soon as the screen shows its pattern. */
  readonly keys?: readonly (readonly [shown: RegExp, typed: string])[];
  /** Runs the arguments as a program of their own, in this directory. */
  readonly cwd?: string;
  /** @default 80 */
  readonly columns?: number;
  /** @default 240 */
  readonly seconds?: number;
}

let sockets = 0;

/** Runs a command line, and returns all that the terminal got, without escape sequences. */
export async function inTerminal(
  args: readonly string[],
  { kubectl, cwd, keys = [], columns = 80, seconds = 240 }: TerminalOptions = {},
): Promise<{ screen: string; code: number }> {
  const program = join(folder, 'main.js');
  if (!cwd && !existsSync(program)) await bundle(program);
  const command = cwd ? args : [process.execPath, program, ...args];
  writeFileSync(join(folder, 'kubectl'), KUBECTL, { mode: 0o755 });
  const server = createServer({ allowHalfOpen: true }, async (socket) => {
    socket.on('error', () => {}); // an interrupted kubectl
    const send = (part: object) => socket.write(`${JSON.stringify(part)}\n`);
    const request = await text(socket.iterator({ destroyOnReturn: false })).catch(() => '');
    if (request === '') return;
    const [words, input] = JSON.parse(request);
    const result = await answer(kubectl as Script, words, input, (stdout) => send({ stdout }));
    send({ ...result, stdout: String(result.stdout) });
    socket.end();
  });
  const socket = join(folder, `${sockets++}.socket`);
  await once(server.listen(socket), 'listening');

  const { CI: _, ...inherited } = process.env;
  const PATH = kubectl ? `${folder}:${process.env.PATH}` : process.env.PATH;
  const shell = ['sh', '-c', `stty cols ${columns} rows 50 && exec "$@"`, 'sh'];
  const child = spawn('python3', ['-c', PTY, ...shell, ...command], {
    cwd: cwd ?? folder, // where commands save data
    env: { ...inherited, PATH, TERM: 'xterm-256color', TEST_SOCKET: socket },
    timeout: seconds * 1000,
  });
  let [raw, seen] = ['', 0];
  const screen = () => stripVTControlCharacters(raw).replaceAll('\r', '');
  const waiting = [...keys];
  child.stdout.setEncoding('utf8').on('data', (chunk) => {
    raw += chunk;
    if (!waiting[0]?.[0].test(screen().slice(seen))) return;
    seen = screen().length;
    child.stdin.write(waiting.shift()?.[1]);
  });
  const [code] = await once(child, 'close');
  server.close();
  if (code === null || waiting.length > 0)
    throw new Error(`waited for ${waiting[0]?.[0] ?? 'the end'}, with this screen:\n${screen()}`);
  return { screen: screen(), code };
}
