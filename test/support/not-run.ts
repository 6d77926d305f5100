/** One text for all tests that need Linux, so that it is printed once. */
export const NEEDS_LINUX =
  'the failover and the tests of the scripts need Linux. ' +
  (process.platform === 'win32' ? 'Use WSL 2' : 'Use a Linux VM, or docker run --privileged');

/**
 * Stands in for tests that cannot run on this machine. not-run-reporter.js prints it.
 *
 * @param why what did not run, the reason, and the cure
 */
export function notRun(why: string): void {
  test.todo(why);
}
