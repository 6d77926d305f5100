import { describeSentinelTables } from '../../support/e2e/change-rows';

describeSentinelTables({ tool: 'script', kills: true });
