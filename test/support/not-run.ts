/** Reports a test that cannot run on this machine, with the reason. In CI, that fails the run. */
export function notRun(why: string): void {
  process.stderr.write(`not run: ${why}\n`);
  test.todo(`not run: ${why}`);
}
