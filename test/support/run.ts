import { execFileSync } from 'node:child_process';

/** Runs a program with these additional variables, and throws its output if it fails. */
export function runWith(
  cwd: string,
  environment: NodeJS.ProcessEnv,
  program: string,
  ...args: string[]
): string {
  try {
    const env = { ...process.env, ...environment };
    return execFileSync(program, args, { cwd, env, encoding: 'utf8', stdio: 'pipe' });
  } catch (error) {
    const { stdout, stderr } = error as { stdout: string; stderr: string };
    throw new Error(`${program} ${args.join(' ')}\n${stdout}${stderr}`);
  }
}
