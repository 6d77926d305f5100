import { FIRST_USER, ON_EMPTY_DIRS } from '../support/e2e/change-rows';
import { describeChangeTable } from '../support/e2e/change-table';

// A sample of test/nightly/e2e-steps-*: one edit moves to PVCs and adds the application's user.

describeChangeTable({ tool: 'script', first: ON_EMPTY_DIRS, rows: [FIRST_USER] });
