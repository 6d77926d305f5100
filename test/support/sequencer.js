// The order of the test files, which keeps two cores busy to the end. Within each group, Jest's own
// order holds: without timings from an earlier run, as in CI, that is the largest file first.

const { default: Sequencer } = require('@jest/test-sequencer');

const GROUPS = [
  // These mostly wait, and do not depend on timing, so they run beside the next group.
  /\/sentinel\/(late-policy|recovery)\.test/,
  // These only compute, and would take the CPU from a failover.
  /\/integration\/(alerts|chart|cli|package|shell)\//,
  // These are small but slow, and would start when the other workers have nothing left to do.
  /\/(announcement|changes-under-writes|data-shapes|faults|growth|matrix|shortcut)\.test/,
  /\/e2e\/(helm-upgrade|kubectl|readme|tutorial)\.test/,
  /./,
];

/** @param {{ path: string }} test */
const groupOf = ({ path }) => GROUPS.findIndex((pattern) => pattern.test(path));

module.exports = class SlowFirst extends Sequencer {
  /**
   * @override
   * @param {Parameters<Sequencer['sort']>[0]} tests
   */
  async sort(tests) {
    const sorted = await super.sort(tests);
    return sorted.toSorted((a, b) => groupOf(a) - groupOf(b));
  }
};
