import { execFileSync, spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';

/** A Linux network namespace. It exists as long as a process that sleeps in it. */
export class Namespace {
  // With --pdeathsig, the holder ends with this process, however that ends.
  private readonly holder = spawn(
    'setpriv',
    ['--pdeathsig', 'KILL', 'unshare', '--net', 'sleep', 'infinity'],
    { stdio: 'ignore' },
  );
  private readonly programs = [this.holder];
  readonly pid = String(this.holder.pid);

  constructor() {
    const readProcess = (file: string) => readFileSync(`/proc/${this.pid}/${file}`, 'utf8');
    // The namespace exists once `unshare` has replaced itself with `sleep`.
    while (!readProcess('cmdline').startsWith('sleep')) {
      const hasExited = /^State:\s+Z/m.test(readProcess('status'));
      if (hasExited) throw new Error('cannot create a network namespace: these tests need root');
    }
  }

  run(command: string[], input?: string): string {
    const words = ['--target', this.pid, '--net', ...command];
    return execFileSync('nsenter', words, { input, stdio: 'pipe', encoding: 'utf8' });
  }

  /** Starts a program that ends with this namespace. */
  start(command: string[]): void {
    const enter = ['nsenter', '--target', this.pid, '--net'];
    const words = ['--pdeathsig', 'KILL', ...enter, ...command];
    this.programs.push(spawn('setpriv', words, { stdio: 'inherit' }));
  }

  /** Runs `ip` commands in one process, because each new process briefly stalls the clients. */
  ip(...commands: string[]): void {
    this.run(['ip', '-batch', '-'], `${commands.join('\n')}\n`);
  }

  end(): void {
    for (const program of this.programs) program.kill('SIGKILL');
  }
}
