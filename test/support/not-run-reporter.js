// Prints one line for each reason why tests did not run. With TEST_STRICT, such a test fails the
// run, so that a missing program never looks like a pass. TEST_EXCUSE allows the reasons that
// contain its text.

const { TEST_STRICT, TEST_EXCUSE } = process.env;

module.exports = class NotRunReporter {
  /** @type {Set<string>} */
  reasons = new Set();

  /**
   * @param {unknown} _test
   * @param {{ testResults: { status: string, title: string }[] }} file
   */
  onTestFileResult(_test, file) {
    for (const { status, title } of file.testResults) {
      if (status === 'todo') this.reasons.add(title);
      // Skipped by `.skip`, `.only` or `jest -t`, which is fine while someone works on a test.
      if (status === 'pending' && TEST_STRICT) this.reasons.add(title);
    }
  }

  onRunComplete() {
    for (const reason of this.reasons) console.error(`Not run: ${reason}`);
    const error = this.getLastError();
    if (error) console.error(error.message);
  }

  getLastError() {
    const excuses = TEST_EXCUSE?.split(',').filter(Boolean) ?? [];
    const areExcused = [...this.reasons].every((text) => excuses.some((it) => text.includes(it)));
    if (!TEST_STRICT || areExcused) return undefined;
    return new Error('TEST_STRICT requires every test to run.');
  }
};
