/**
 * Reports a test that cannot run on this machine, with the reason. test/run/main.ts lists it, and
 * counts it as failed wherever everything must run.
 */
export function notRun(why: string): void {
  process.stderr.write(`not run: ${why}\n`);
  test.todo(`not run: ${why}`);
}
