// Without timings from an earlier run, as in CI, Jest starts the largest files first. These files
// are small but slow, and would start last, while the other workers have nothing left to do.

const { default: Sequencer } = require('@jest/test-sequencer');

const SMALL_BUT_SLOW =
  /\/(announcement|changes-under-writes|faults|growth|matrix|shortcut)\.test\.ts$/;

module.exports = class SlowFirst extends Sequencer {
  /**
   * @override
   * @param {Parameters<Sequencer['sort']>[0]} tests
   */
  async sort(tests) {
    const sorted = await super.sort(tests);
    const slow = sorted.filter(({ path }) => SMALL_BUT_SLOW.test(path));
    return [...slow, ...sorted.filter((test) => !slow.includes(test))];
  }
};
