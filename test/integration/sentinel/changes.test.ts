import { SCENARIOS } from '../../support/servers/change-scenarios';
import { runChangeScenario } from '../../support/servers/run-change-scenario';

for (const scenario of SCENARIOS.filter(({ isEssential }) => isEssential))
  test(scenario.name, () => runChangeScenario(scenario));
