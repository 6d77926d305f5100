import { describeShardsTable } from '../../support/e2e/change-rows';

describeShardsTable({ tool: 'apply', kills: true });
