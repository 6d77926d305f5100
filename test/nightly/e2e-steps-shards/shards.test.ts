import { FIRST_USER, ON_CLAIMS, OTHER_VOLUMES, SHARDS } from '../../support/e2e/change-rows';
import { describeChangeTable } from '../../support/e2e/change-table';

describe.each(['apply', 'script'] as const)('shards by %s', (tool) => {
  const rows = [...SHARDS, OTHER_VOLUMES, FIRST_USER];
  describeChangeTable({ tool, first: ON_CLAIMS, rows, isSharded: true, kills: true });
});
