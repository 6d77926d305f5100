// In CI, a test that did not run fails the run, so that a missing program never looks like a pass.
// TEST_EXCUSE allows the tests whose title contains its text.

module.exports = class CiReporter {
  /** @type {string[]} */
  notRun = [];

  /**
   * @param {unknown} _test
   * @param {{ testResults: { status: string, fullName: string }[] }} file
   */
  onTestFileResult(_test, file) {
    const excuse = process.env.TEST_EXCUSE;
    for (const { status, fullName } of file.testResults) {
      const hasRun = status === 'passed' || status === 'failed';
      const isExcused = excuse && fullName.includes(excuse);
      if (process.env.CI && !hasRun && !isExcused) this.notRun.push(fullName);
    }
  }

  onRunComplete() {
    for (const title of this.notRun) console.error(`CI requires every test to run: ${title}`);
  }

  getLastError() {
    return this.notRun.length > 0 ? new Error('some tests did not run') : undefined;
  }
};
