// Without timings from an earlier run, as in CI, Jest starts the largest files first. These files
// are small but slow, and would start last, while the other workers have nothing left to do.

const { basename } = require('node:path');
const { default: Sequencer } = require('@jest/test-sequencer');

const SMALL_BUT_SLOW = [
  'announcement',
  'changes-under-writes',
  'faults',
  'growth',
  'helm-upgrade',
  'install',
  'kubectl',
  'matrix',
  'readme',
  'recovery',
  'shortcut',
  'tutorial',
];

module.exports = class SlowFirst extends Sequencer {
  /**
   * @override
   * @param {Parameters<Sequencer['sort']>[0]} tests
   */
  async sort(tests) {
    const sorted = await super.sort(tests);
    const slow = sorted.filter(({ path }) => SMALL_BUT_SLOW.includes(basename(path, '.test.ts')));
    return [...slow, ...sorted.filter((test) => !slow.includes(test))];
  }
};
