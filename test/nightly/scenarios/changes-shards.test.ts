import { runChangeScenario, SCENARIOS } from '../../support/servers/shards-change-scenarios';

for (const scenario of SCENARIOS.filter(({ isEssential }) => !isEssential))
  test(scenario.name, () => runChangeScenario(scenario));
