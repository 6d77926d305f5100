import { describeSentinelTables } from '../../support/e2e/change-rows';

describeSentinelTables({ tool: 'apply' });
